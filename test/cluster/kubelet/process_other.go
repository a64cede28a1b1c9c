//go:build unix && !linux

package kubelet

import "syscall"

// childAttributes gives the child its own process group (a terminal already gives it a
// session). Pdeathsig is Linux-only, so containers outlive a killed cluster here.
func childAttributes(terminal bool) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: !terminal}
}

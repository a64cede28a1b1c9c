package kubelet

import "syscall"

// childAttributes gives the child its own process group (a terminal already gives it a
// session), and kills it when this process dies.
func childAttributes(terminal bool) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: !terminal}
}

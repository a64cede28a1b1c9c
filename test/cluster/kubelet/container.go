package kubelet

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/creack/pty"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// idle is the default container command. The sleep is short because it would outlive a crashed
// cluster.
var idle = []string{"/bin/sh", "-c",
	`trap 'echo stopping; exit 0' TERM; echo "started $CONTAINER in $POD"; while :; do sleep 15 >/dev/null 2>&1 & wait $!; done`}

// startErrorCode is what runtimes report for a container that cannot start.
const startErrorCode = 128

// A real kubelet backs off from 10 s to 5 min, which is too slow for tests.
const (
	initialBackoff = time.Second
	maxBackoff     = 30 * time.Second
)

// container is one container and its current process, if any.
type container struct {
	pod  *podRunner
	spec corev1.Container

	mu            sync.Mutex
	log, previous *output
	state, last   corev1.ContainerState
	restarts      int32
	stdin         io.WriteCloser
	terminal      *os.File // our side of the pty, for containers with a terminal
}

func waiting(reason, message string) corev1.ContainerState {
	return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}
}

func (c *container) status() corev1.ContainerStatus {
	c.mu.Lock()
	defer c.mu.Unlock()
	running := c.state.Running != nil
	status := corev1.ContainerStatus{Name: c.spec.Name, Image: c.spec.Image, Ready: running, Started: &running,
		State: c.state, LastTerminationState: c.last, RestartCount: c.restarts}
	if running || c.state.Terminated != nil || c.last.Terminated != nil {
		status.ImageID = "test://" + c.spec.Image
		status.ContainerID = fmt.Sprintf("test://%s-%s-%d", c.pod.pod.UID, c.spec.Name, c.restarts)
	}
	return status
}

// output returns the current or previous log, or nil if there is none.
func (c *container) output(previous bool) *output {
	c.mu.Lock()
	defer c.mu.Unlock()
	if previous {
		return c.previous
	}
	return c.log
}

func (c *container) set(change func()) {
	c.mu.Lock()
	change()
	c.mu.Unlock()
	c.pod.report()
}

// loop restarts the container according to its policy until the Pod stops, and returns the
// last exit code.
func (c *container) loop(policy corev1.RestartPolicy) int32 {
	if host, _, _ := strings.Cut(c.spec.Image, "/"); strings.HasSuffix(host, ".invalid") {
		return c.failToPull()
	}
	for backoff := initialBackoff; ; backoff = min(2*backoff, maxBackoff) {
		if !c.waitForEnv() {
			return startErrorCode
		}
		start := metav1.Now()
		code, err := c.runOnce(start)
		restart := c.pod.ctx.Err() == nil &&
			(policy == corev1.RestartPolicyAlways || policy == corev1.RestartPolicyOnFailure && code != 0)
		ended := corev1.ContainerState{Terminated: terminated(start, code, err)}
		c.set(func() {
			c.state = ended
			if restart {
				c.last, c.state = ended, waiting("CrashLoopBackOff", fmt.Sprintf(
					"back-off %v restarting failed container=%s pod=%s", backoff, c.spec.Name, c.pod.pod.Name))
			}
		})
		if !restart {
			return code
		}
		c.pod.event(corev1.EventTypeWarning, "BackOff", "Back-off restarting failed container "+c.spec.Name)
		select {
		case <-c.pod.ctx.Done():
			return code
		case <-time.After(backoff):
		}
		c.mu.Lock()
		c.restarts++
		c.previous, c.log = c.log, newOutput()
		c.mu.Unlock()
	}
}

func terminated(start metav1.Time, code int32, err error) *corev1.ContainerStateTerminated {
	state := &corev1.ContainerStateTerminated{ExitCode: code, StartedAt: start, FinishedAt: metav1.Now(), Reason: "Completed"}
	if err != nil {
		state.Reason, state.Message = "StartError", err.Error()
	} else if code != 0 {
		state.Reason = "Error"
	}
	return state
}

// failToPull reports an image pull failure until the Pod stops. No images are pulled here: a
// registry under .invalid (RFC 2606) simulates a missing image.
func (c *container) failToPull() int32 {
	message := fmt.Sprintf("failed to pull image %q: no such host", c.spec.Image)
	c.set(func() { c.state = waiting("ErrImagePull", message) })
	c.pod.event(corev1.EventTypeWarning, "Failed", message)
	select {
	case <-c.pod.ctx.Done():
		return startErrorCode
	case <-time.After(initialBackoff):
	}
	c.set(func() { c.state = waiting("ImagePullBackOff", fmt.Sprintf("Back-off pulling image %q", c.spec.Image)) })
	c.pod.event(corev1.EventTypeNormal, "BackOff", fmt.Sprintf("Back-off pulling image %q", c.spec.Image))
	<-c.pod.ctx.Done()
	return startErrorCode
}

// runOnce runs the process until it exits. An error means that it could not start.
func (c *container) runOnce(start metav1.Time) (int32, error) {
	argv := append(append([]string{}, c.spec.Command...), c.spec.Args...)
	if len(c.spec.Command) == 0 {
		argv = idle
	}
	log := c.output(false)
	defer log.close()
	command := c.command(argv, c.spec.TTY)
	closeInput, err := c.startProcess(command, log)
	if err != nil {
		c.pod.event(corev1.EventTypeWarning, "Failed", "Error: "+err.Error())
		return startErrorCode, err
	}
	defer closeInput()
	c.set(func() { c.state = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: start}} })
	c.pod.event(corev1.EventTypeNormal, "Started", "Started container "+c.spec.Name)
	stop := context.AfterFunc(c.pod.ctx, func() {
		killGroup(command, syscall.SIGTERM)
		time.AfterFunc(time.Duration(c.pod.grace.Load()), func() { killGroup(command, syscall.SIGKILL) })
	})
	defer stop()
	return exitCode(command.Wait()), nil
}

// startProcess starts the command with its output going to the log, and keeps
// its input for attach.
func (c *container) startProcess(command *exec.Cmd, log *output) (closeInput func(), err error) {
	var stdin io.WriteCloser
	var terminal *os.File
	if c.spec.TTY {
		if terminal, err = pty.Start(command); err != nil {
			return nil, err
		}
		stdin = terminal
		go io.Copy(log, terminal) // ends with the process
	} else {
		command.Stdout, command.Stderr = log, log
		if c.spec.Stdin {
			if stdin, err = command.StdinPipe(); err != nil {
				return nil, err
			}
		}
		if err := command.Start(); err != nil {
			return nil, err
		}
	}
	c.mu.Lock()
	c.stdin, c.terminal = stdin, terminal
	c.mu.Unlock()
	return func() {
		c.mu.Lock()
		c.stdin, c.terminal = nil, nil
		c.mu.Unlock()
		if stdin != nil {
			stdin.Close()
		}
	}, nil
}

// command prepares a process in its own group, so that its children end with it.
func (c *container) command(argv []string, terminal bool) *exec.Cmd {
	command := exec.Command(argv[0], argv[1:]...)
	command.Dir = c.pod.folder
	// Do not wait for a child process that keeps the output open.
	command.WaitDelay = time.Second
	command.SysProcAttr = childAttributes(terminal)
	command.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + c.pod.folder, "PS1=$ ", "TERM=xterm-256color",
		"POD=" + c.pod.pod.Name, "CONTAINER=" + c.spec.Name}
	for _, variable := range c.spec.Env {
		command.Env = append(command.Env, variable.Name+"="+variable.Value)
	}
	return command
}

// killGroup signals a process and its children; they may have ended already.
func killGroup(command *exec.Cmd, signal syscall.Signal) {
	if command.Process != nil {
		_ = syscall.Kill(-command.Process.Pid, signal)
	}
}

// exitCode follows the shell convention of 128 plus the signal number for a killed process.
func exitCode(err error) int32 {
	var exit *exec.ExitError
	switch {
	case errors.As(err, &exit) && exit.ExitCode() >= 0:
		return int32(exit.ExitCode())
	case errors.As(err, &exit):
		return 128 + int32(exit.Sys().(syscall.WaitStatus).Signal())
	}
	return 0
}

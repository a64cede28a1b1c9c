package main

import (
	"fmt"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/unix"
)

const logFile = "cluster.log"

// console is the original standard error, even after captureLog.
var console = os.Stderr

func printStatus(format string, args ...any) {
	fmt.Fprintf(console, format+"\n", args...)
}

// logf writes to standard error, which captureLog redirects to the log file.
func logf(format string, args ...any) {
	fmt.Fprintf(os.Stderr, time.Now().Format("15:04:05.000")+" "+format+"\n", args...)
}

// captureLog redirects standard error to a file in dir. The components write thousands of
// lines, some without using a logger.
func captureLog(dir string) (path string, err error) {
	path = filepath.Join(dir, logFile)
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return "", err
	}
	defer file.Close()
	old, err := unix.Dup(int(os.Stderr.Fd()))
	if err != nil {
		return "", err
	}
	unix.CloseOnExec(old)
	console = os.NewFile(uintptr(old), "stderr")
	return path, replaceDescriptor(int(file.Fd()), int(os.Stderr.Fd()))
}

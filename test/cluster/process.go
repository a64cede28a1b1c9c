package main

import (
	"errors"
	"syscall"
)

// processExists also returns true for another user's process.
func processExists(id int) bool {
	err := syscall.Kill(id, 0)
	return err == nil || errors.Is(err, syscall.EPERM)
}

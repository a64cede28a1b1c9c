package main

import "golang.org/x/sys/unix"

// replaceDescriptor is dup2. Some Linux architectures have only dup3.
func replaceDescriptor(from, to int) error { return unix.Dup3(from, to, 0) }

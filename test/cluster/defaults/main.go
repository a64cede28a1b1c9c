// Command defaults shows how the API server decodes and defaults built-in kinds.
//
// `defaults types` prints the Go types and their static defaults, which
// shared/apiserver/defaults reads.
//
// Without arguments, it is the reference for differential tests. It reads one JSON request per
// line and writes one JSON response per line.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	scheme := builtIn()
	out := bufio.NewWriter(os.Stdout)
	defer out.Flush()
	if len(os.Args) > 1 && os.Args[1] == "types" {
		return writeTypes(scheme, out)
	}
	oracle := newOracle(scheme)
	in := bufio.NewReaderSize(os.Stdin, 1<<20)
	decoder := json.NewDecoder(in)
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	for decoder.More() {
		var req request
		if err := decoder.Decode(&req); err != nil {
			return err
		}
		if err := encoder.Encode(oracle.handle(req)); err != nil {
			return err
		}
	}
	return nil
}

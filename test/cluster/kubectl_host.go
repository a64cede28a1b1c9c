package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"

	"k8s.io/component-base/cli"
	kubectl "k8s.io/kubectl/pkg/cmd"
	cmdutil "k8s.io/kubectl/pkg/cmd/util"
)

type kubectlRequest struct {
	Args  []string `json:"args"`
	Input string   `json:"input"`
}

type kubectlResult struct {
	Stdout string `json:"stdout"`
	Stderr string `json:"stderr"`
	Code   int    `json:"code"`
}

// kubectlHost runs one kubectl command for each line of JSON on standard
// input. Starting a process costs more than a typical command does.
func kubectlHost(ctx context.Context, _ []string) error {
	context.AfterFunc(ctx, func() { os.Exit(1) })
	requests, results := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var request kubectlRequest
		if err := requests.Decode(&request); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		result, err := runRedirected(request)
		if err != nil {
			return err
		}
		if err := results.Encode(result); err != nil {
			return err
		}
	}
}

// runRedirected replaces the standard streams, which kubectl uses directly in places.
func runRedirected(request kubectlRequest) (kubectlResult, error) {
	var files [3]*os.File
	for i, stream := range []**os.File{&os.Stdin, &os.Stdout, &os.Stderr} {
		file, err := os.CreateTemp("", "kubectl-")
		if err != nil {
			return kubectlResult{}, err
		}
		defer func(original *os.File) {
			*stream = original
			file.Close()
			os.Remove(file.Name())
		}(*stream)
		files[i], *stream = file, file
	}
	if _, err := files[0].WriteAt([]byte(request.Input), 0); err != nil {
		return kubectlResult{}, err
	}
	code := runKubectl(request.Args)
	stdout, outErr := os.ReadFile(files[1].Name())
	stderr, errErr := os.ReadFile(files[2].Name())
	return kubectlResult{string(stdout), string(stderr), code}, errors.Join(outErr, errErr)
}

// runKubectl ends a goroutine where kubectl would end the process.
func runKubectl(args []string) int {
	exit := make(chan int, 1)
	cmdutil.BehaviorOnFatal(func(message string, code int) {
		if message != "" {
			fmt.Fprintln(os.Stderr, strings.TrimSuffix(message, "\n"))
		}
		exit <- code
		runtime.Goexit()
	})
	os.Args = append([]string{"kubectl"}, args...)
	go func() { exit <- cli.Run(kubectl.NewDefaultKubectlCommand()) }()
	return <-exit
}

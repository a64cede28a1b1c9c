// Command manifest reads files with the resource builder behind `kubectl -f`.
// Each input line is a JSON string with a path. Each output line has the
// objects of that file, or the error that kubectl would report.
package main

import (
	"encoding/json"
	"log"
	"os"

	"k8s.io/cli-runtime/pkg/resource"
)

type result struct {
	Objects []any  `json:"objects"`
	Error   string `json:"error,omitempty"`
}

func read(path string) result {
	infos, err := resource.NewLocalBuilder().
		Unstructured().
		FilenameParam(false, &resource.FilenameOptions{Filenames: []string{path}}).
		Flatten().
		Do().
		Infos()
	objects := []any{}
	if err != nil {
		return result{Objects: objects, Error: err.Error()}
	}
	for _, info := range infos {
		objects = append(objects, info.Object)
	}
	return result{Objects: objects}
}

func main() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for input.More() {
		var path string
		if err := input.Decode(&path); err != nil {
			log.Fatal(err)
		}
		if err := output.Encode(read(path)); err != nil {
			log.Fatal(err)
		}
	}
}

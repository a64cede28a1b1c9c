// Command patch applies patches and validates custom resources with the API server's
// libraries, as the reference for differential tests. It reads one JSON request per line and
// writes one JSON response per line.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apiserver/pkg/admission/plugin/policy/mutating/patch"
	"k8s.io/kube-openapi/pkg/validation/spec"
)

type request struct {
	// Kind is "json" for a JSON patch, "apply" for an apply configuration, or
	// "custom" for a custom resource.
	Kind     string          `json:"kind"`
	Document json.RawMessage `json:"document"`
	// Patch is the list of operations, or the apply configuration.
	Patch json.RawMessage `json:"patch"`
	// Schemas holds OpenAPI schemas by name.
	Schemas json.RawMessage `json:"schemas"`
	// Schema is the custom resource's schema.
	Schema json.RawMessage `json:"schema"`
	// Old is the stored object; empty on create.
	Old json.RawMessage `json:"old"`
}

type response struct {
	Document any `json:"document,omitempty"`
	// Error is set instead of Document on failure.
	Error string `json:"error,omitempty"`
	// Unknown are the paths of fields that were pruned.
	Unknown []string `json:"unknown,omitempty"`
	// Errors come from the schema, list types and embedded resources.
	Errors []string `json:"errors,omitempty"`
	// Rules are errors of validation rules.
	Rules    []string `json:"rules,omitempty"`
	Warnings []string `json:"warnings,omitempty"`
}

func main() {
	// The server's own limit.
	jsonpatch.AccumulatedCopySizeLimit = 3 * 1024 * 1024
	in := bufio.NewReaderSize(os.Stdin, 1<<20)
	out := bufio.NewWriter(os.Stdout)
	encoder := json.NewEncoder(out)
	decoder := json.NewDecoder(in)
	for decoder.More() {
		var req request
		if err := decoder.Decode(&req); err != nil {
			fail(err)
		}
		if err := encoder.Encode(handle(req)); err != nil {
			fail(err)
		}
		if in.Buffered() == 0 {
			out.Flush()
		}
	}
	out.Flush()
}

func fail(err error) {
	fmt.Fprintf(os.Stderr, "patch: %v\n", err)
	os.Exit(1)
}

// handle reports a panic in the libraries as an error.
func handle(req request) (resp response) {
	defer func() {
		if fault := recover(); fault != nil {
			resp = response{Error: fmt.Sprintf("panic: %v", fault)}
		}
	}()
	switch req.Kind {
	case "json":
		return applyJSONPatch(req)
	case "apply":
		return applyConfiguration(req)
	case "custom":
		return validateCustomResource(req)
	}
	return response{Error: "unknown kind " + req.Kind}
}

func applyJSONPatch(req request) response {
	operations, err := jsonpatch.DecodePatch(req.Patch)
	if err != nil {
		return response{Error: "undecodable: " + err.Error()}
	}
	document, err := operations.Apply(req.Document)
	if err != nil {
		return response{Error: err.Error()}
	}
	return response{Document: json.RawMessage(document)}
}

func applyConfiguration(req request) response {
	var schemas map[string]*spec.Schema
	if err := json.Unmarshal(req.Schemas, &schemas); err != nil {
		return response{Error: "schemas: " + err.Error()}
	}
	converter, err := managedfields.NewTypeConverter(schemas, false)
	if err != nil {
		return response{Error: "converter: " + err.Error()}
	}
	live, configuration := &unstructured.Unstructured{}, &unstructured.Unstructured{}
	if err := utiljson.Unmarshal(req.Document, &live.Object); err != nil {
		return response{Error: "document: " + err.Error()}
	}
	if err := utiljson.Unmarshal(req.Patch, &configuration.Object); err != nil {
		return response{Error: "configuration: " + err.Error()}
	}
	configuration.SetGroupVersionKind(live.GroupVersionKind())
	merged, err := patch.ApplyStructuredMergeDiff(converter, live, configuration)
	if err != nil {
		return response{Error: "error applying patch: " + err.Error()}
	}
	return response{Document: merged.(*unstructured.Unstructured).Object}
}

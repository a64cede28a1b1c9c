// Command podsecurity runs the API server's Pod Security, LimitRanger, quota and RBAC code, as
// the reference for differential tests. It reads one JSON request per line and writes one JSON
// response per line.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/pod-security-admission/api"
	"k8s.io/pod-security-admission/policy"
)

// request holds a Pod, an access check or namespace labels.
type question struct {
	Pod *corev1.Pod `json:"pod"`
	// Level and Version select the Pod Security standard.
	Level   string `json:"level"`
	Version string `json:"version"`

	// LimitRange or Quota, if set, is checked instead of Level.
	LimitRange *corev1.LimitRange    `json:"limitRange"`
	Quota      *corev1.ResourceQuota `json:"quota"`

	Access *access `json:"access"`
	// Labels are namespace labels to parse as a Pod Security policy.
	Labels map[string]string `json:"labels"`
}

type answer struct {
	// Detail is empty if the Pod is allowed.
	Detail  string   `json:"detail,omitempty"`
	Policy  string   `json:"policy,omitempty"`
	Errors  []string `json:"errors,omitempty"`
	Allowed bool     `json:"allowed,omitempty"`
	Reason  string   `json:"reason,omitempty"`
	// Pod has the LimitRange defaults applied.
	Pod *corev1.Pod `json:"pod,omitempty"`
}

func main() {
	in := bufio.NewReaderSize(os.Stdin, 1<<20)
	out := bufio.NewWriter(os.Stdout)
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	decoder := json.NewDecoder(in)
	evaluator, err := policy.NewEvaluator(policy.DefaultChecks(), nil)
	if err != nil {
		fail(err)
	}
	for decoder.More() {
		var asked question
		if err := decoder.Decode(&asked); err != nil {
			fail(err)
		}
		if err := encoder.Encode(answerTo(evaluator, asked)); err != nil {
			fail(err)
		}
		if in.Buffered() == 0 {
			out.Flush()
		}
	}
	out.Flush()
}

func fail(err error) {
	fmt.Fprintf(os.Stderr, "podsecurity: %v\n", err)
	os.Exit(1)
}

func answerTo(evaluator policy.Evaluator, asked question) answer {
	switch {
	case asked.Access != nil:
		return authorize(asked.Access)
	case asked.LimitRange != nil:
		return limit(asked.LimitRange, asked.Pod)
	case asked.Quota != nil:
		return charge(asked.Quota, asked.Pod)
	case asked.Pod != nil:
		return evaluate(evaluator, asked)
	default:
		return readPolicy(asked.Labels)
	}
}

func evaluate(evaluator policy.Evaluator, asked question) answer {
	version, err := api.ParseVersion(asked.Version)
	if err != nil {
		return answer{Errors: []string{err.Error()}}
	}
	held := api.LevelVersion{Level: api.Level(asked.Level), Version: version}
	result := policy.AggregateCheckResults(
		evaluator.EvaluatePod(held, &asked.Pod.ObjectMeta, &asked.Pod.Spec),
	)
	return answer{Detail: result.ForbiddenDetail()}
}

func readPolicy(labels map[string]string) answer {
	free := api.LevelVersion{Level: api.LevelPrivileged, Version: api.LatestVersion()}
	read, errs := api.PolicyToEvaluate(labels, api.Policy{Enforce: free, Audit: free, Warn: free})
	texts := make([]string, 0, len(errs))
	for _, err := range errs {
		texts = append(texts, err.Error())
	}
	return answer{
		Policy: fmt.Sprintf("%s %s %s", read.Enforce.String(), read.Audit.String(), read.Warn.String()),
		Errors: texts,
	}
}

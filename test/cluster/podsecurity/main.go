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
type request struct {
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

type response struct {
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
		var req request
		if err := decoder.Decode(&req); err != nil {
			fail(err)
		}
		if err := encoder.Encode(handle(evaluator, req)); err != nil {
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

func handle(evaluator policy.Evaluator, req request) response {
	switch {
	case req.Access != nil:
		return authorize(req.Access)
	case req.LimitRange != nil:
		return applyLimitRange(req.LimitRange, req.Pod)
	case req.Quota != nil:
		return checkQuota(req.Quota, req.Pod)
	case req.Pod != nil:
		return evaluate(evaluator, req)
	default:
		return readPolicy(req.Labels)
	}
}

func evaluate(evaluator policy.Evaluator, req request) response {
	version, err := api.ParseVersion(req.Version)
	if err != nil {
		return response{Errors: []string{err.Error()}}
	}
	level := api.LevelVersion{Level: api.Level(req.Level), Version: version}
	result := policy.AggregateCheckResults(
		evaluator.EvaluatePod(level, &req.Pod.ObjectMeta, &req.Pod.Spec),
	)
	return response{Detail: result.ForbiddenDetail()}
}

func readPolicy(labels map[string]string) response {
	privileged := api.LevelVersion{Level: api.LevelPrivileged, Version: api.LatestVersion()}
	parsed, errs := api.PolicyToEvaluate(labels, api.Policy{Enforce: privileged, Audit: privileged, Warn: privileged})
	texts := make([]string, 0, len(errs))
	for _, err := range errs {
		texts = append(texts, err.Error())
	}
	return response{
		Policy: fmt.Sprintf("%s %s %s", parsed.Enforce.String(), parsed.Audit.String(), parsed.Warn.String()),
		Errors: texts,
	}
}

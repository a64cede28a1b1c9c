package webhook

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Response configures a webhook's response. The zero value allows the request unchanged.
type Response struct {
	Allowed          *bool             `json:"allowed,omitempty"` // absent: true
	Status           *metav1.Status    `json:"status,omitempty"`
	Patch            json.RawMessage   `json:"patch,omitempty"`    // a JSON patch
	PatchRaw         string            `json:"patchRaw,omitempty"` // sent as the patch, even if invalid
	Warnings         []string          `json:"warnings,omitempty"`
	AuditAnnotations map[string]string `json:"auditAnnotations,omitempty"`
	DelayMs          int               `json:"delayMs,omitempty"`
	// HTTPStatus, if set, is sent with Body instead of an AdmissionReview.
	HTTPStatus int    `json:"httpStatus,omitempty"`
	Body       string `json:"body,omitempty"`
}

func (r Response) delay() time.Duration { return time.Duration(r.DelayMs) * time.Millisecond }

func (r Response) toAdmissionResponse(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
	response := &admissionv1.AdmissionResponse{
		UID: request.UID, Allowed: r.Allowed == nil || *r.Allowed, Result: r.Status,
		Warnings: r.Warnings, AuditAnnotations: r.AuditAnnotations,
	}
	switch {
	case r.PatchRaw != "":
		response.Patch = []byte(r.PatchRaw)
	case len(r.Patch) > 0:
		response.Patch = r.Patch
	}
	if response.Patch != nil {
		kind := admissionv1.PatchTypeJSONPatch
		response.PatchType = &kind
	}
	return response
}

// responseForPath chooses a response from the first path segment, so that tests need no setup
// call.
//
//	/deny       denies with 403
//	/mutate-N   adds the label testbed-N: N
//	/warn       allows with a warning
//	/bad-patch  allows with a patch for a missing field
//	/slow-D     allows after the duration D (60 s if D is invalid)
//	/error      fails with HTTP 500
//	/invalid    returns JSON that is not an AdmissionReview
//
// Any other path allows the request.
func responseForPath(path string, request *admissionv1.AdmissionRequest) Response {
	segment, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	action, rest, _ := strings.Cut(segment, "-")
	switch action {
	case "deny":
		no := false
		return Response{Allowed: &no, Status: &metav1.Status{
			Code: http.StatusForbidden, Message: "denied by the test webhook", Reason: metav1.StatusReasonForbidden}}
	case "mutate":
		return Response{Patch: labelPatch(rest, request)}
	case "bad":
		return Response{Patch: json.RawMessage(`[{"op":"remove","path":"/no/such/field"}]`)}
	case "warn":
		return Response{Warnings: []string{"a warning of the test webhook"}}
	case "slow":
		delay, err := time.ParseDuration(rest)
		if err != nil {
			delay = time.Minute // longer than the longest timeout of a webhook
		}
		return Response{DelayMs: int(delay.Milliseconds())}
	case "error":
		return Response{HTTPStatus: http.StatusInternalServerError, Body: "broken webhook"}
	case "invalid":
		return Response{HTTPStatus: http.StatusOK, Body: `{"this is": "no AdmissionReview"}`}
	}
	return Response{}
}

func labelPatch(name string, request *admissionv1.AdmissionRequest) json.RawMessage {
	var object struct{ Metadata metav1.ObjectMeta }
	// Treat an undecodable object as having no labels.
	_ = json.Unmarshal(request.Object.Raw, &object)
	label := fmt.Sprintf(`{"op":"add","path":"/metadata/labels/testbed-%s","value":%q}`, name, name)
	if object.Metadata.Labels == nil {
		return json.RawMessage(`[{"op":"add","path":"/metadata/labels","value":{}},` + label + `]`)
	}
	return json.RawMessage(`[` + label + `]`)
}

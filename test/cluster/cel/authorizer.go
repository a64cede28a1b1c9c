package main

import (
	"context"

	"k8s.io/apiserver/pkg/authorization/authorizer"
)

// rule describes one allowed request. An empty field matches only the empty value.
type rule struct {
	Verb        string `json:"verb"`
	Path        string `json:"path"`
	Group       string `json:"group"`
	Resource    string `json:"resource"`
	Subresource string `json:"subresource"`
	Namespace   string `json:"namespace"`
	Name        string `json:"name"`
}

// rules is an authorizer that allows exactly the listed requests.
type rules []rule

func (r rules) Authorize(_ context.Context, attrs authorizer.Attributes) (authorizer.Decision, string, error) {
	for _, allowed := range r {
		matches := allowed.Verb == attrs.GetVerb()
		if attrs.IsResourceRequest() {
			matches = matches && allowed.Group == attrs.GetAPIGroup() && allowed.Resource == attrs.GetResource() &&
				allowed.Subresource == attrs.GetSubresource() && allowed.Namespace == attrs.GetNamespace() &&
				allowed.Name == attrs.GetName()
		} else {
			matches = matches && allowed.Path == attrs.GetPath()
		}
		if matches {
			return authorizer.DecisionAllow, "it is on the list", nil
		}
	}
	return authorizer.DecisionNoOpinion, "it is not on the list", nil
}

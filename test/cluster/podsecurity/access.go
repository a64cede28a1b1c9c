package main

import (
	"context"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apiserver/pkg/authentication/user"
	"k8s.io/apiserver/pkg/authorization/authorizer"
	"k8s.io/kubernetes/pkg/registry/rbac/validation"
	"k8s.io/kubernetes/plugin/pkg/auth/authorizer/rbac"
)

// access holds a request and the RBAC objects to authorize it with.
type access struct {
	User        string   `json:"user"`
	Groups      []string `json:"groups"`
	Verb        string   `json:"verb"`
	Group       string   `json:"group"`
	Resource    string   `json:"resource"`
	Subresource string   `json:"subresource"`
	Namespace   string   `json:"namespace"`
	Name        string   `json:"name"`
	// Path is set for a non-resource request.
	Path string `json:"path"`

	Roles               []*rbacv1.Role               `json:"roles"`
	RoleBindings        []*rbacv1.RoleBinding        `json:"roleBindings"`
	ClusterRoles        []*rbacv1.ClusterRole        `json:"clusterRoles"`
	ClusterRoleBindings []*rbacv1.ClusterRoleBinding `json:"clusterRoleBindings"`
}

func authorize(req *access) response {
	_, roles := validation.NewTestRuleResolver(
		req.Roles, req.RoleBindings, req.ClusterRoles, req.ClusterRoleBindings,
	)
	decision, reason, err := rbac.New(roles, roles, roles, roles).Authorize(
		context.Background(),
		authorizer.AttributesRecord{
			User:            &user.DefaultInfo{Name: req.User, Groups: req.Groups},
			Verb:            req.Verb,
			APIGroup:        req.Group,
			APIVersion:      "*",
			Resource:        req.Resource,
			Subresource:     req.Subresource,
			Namespace:       req.Namespace,
			Name:            req.Name,
			Path:            req.Path,
			ResourceRequest: req.Path == "",
		},
	)
	if err != nil {
		return response{Errors: []string{err.Error()}}
	}
	return response{Allowed: decision == authorizer.DecisionAllow, Reason: reason}
}

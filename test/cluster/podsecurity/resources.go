package main

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apiserver/pkg/admission"
	"k8s.io/apiserver/pkg/admission/plugin/resourcequota"
	"k8s.io/apiserver/pkg/authentication/user"
	"k8s.io/kubernetes/pkg/apis/core"
	conversion "k8s.io/kubernetes/pkg/apis/core/v1"
	quotacore "k8s.io/kubernetes/pkg/quota/v1/evaluator/core"
	"k8s.io/kubernetes/plugin/pkg/admission/limitranger"
	"k8s.io/utils/clock"
)

// applyLimitRange applies the defaults of a LimitRange and then validates the Pod.
func applyLimitRange(limits *corev1.LimitRange, pod *corev1.Pod) response {
	internal := &core.Pod{}
	if err := conversion.Convert_v1_Pod_To_core_Pod(pod.DeepCopy(), internal, nil); err != nil {
		return response{Errors: []string{err.Error()}}
	}
	if err := limitranger.PodMutateLimitFunc(limits, internal); err != nil {
		return response{Errors: []string{err.Error()}}
	}
	defaulted := &corev1.Pod{}
	if err := conversion.Convert_core_Pod_To_v1_Pod(internal, defaulted, nil); err != nil {
		return response{Errors: []string{err.Error()}}
	}
	resp := response{Pod: defaulted}
	if err := limitranger.PodValidateLimitFunc(limits, internal); err != nil {
		resp.Detail = err.Error()
	}
	return resp
}

// checkQuota checks whether a quota allows the Pod to be created.
func checkQuota(quota *corev1.ResourceQuota, pod *corev1.Pod) response {
	attributes := admission.NewAttributesRecord(
		pod, nil, corev1.SchemeGroupVersion.WithKind("Pod"), quota.Namespace, pod.Name,
		corev1.SchemeGroupVersion.WithResource("pods"), "", admission.Create, nil, false,
		&user.DefaultInfo{Name: "ada"},
	)
	evaluator := quotacore.NewPodEvaluator(nil, clock.RealClock{})
	_, err := resourcequota.CheckRequest([]corev1.ResourceQuota{*quota}, attributes, evaluator, nil)
	if err != nil {
		return response{Detail: err.Error()}
	}
	return response{Allowed: true}
}

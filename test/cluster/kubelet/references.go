package kubelet

import (
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/kubernetes/pkg/volume/configmap"
	"k8s.io/kubernetes/pkg/volume/secret"
	volumeutil "k8s.io/kubernetes/pkg/volume/util"
	"k8s.io/utils/ptr"
)

// A real kubelet takes up to two minutes to retry, which is too slow for tests.
const referenceRetryInterval = time.Second

// The token volume is not checked. Its kube-root-ca.crt can appear after the first Pod of a new
// namespace, which would add a warning event to tests at random.
const tokenVolumePrefix = "kube-api-access-"

// waitForVolumes blocks until every mounted volume can be set up. It returns false if the Pod
// stops first. The event is from GenerateMountVolumeFunc in pkg/volume/util/operationexecutor.
func (p *podRunner) waitForVolumes() bool {
	mounts, _, _ := volumeutil.GetPodVolumeNames(p.pod, false)
	return p.retryUntil(func() bool {
		mounted := true
		for _, volume := range p.pod.Spec.Volumes {
			if !mounts.Has(volume.Name) || strings.HasPrefix(volume.Name, tokenVolumePrefix) {
				continue
			}
			if err := p.checkVolume(volume); err != nil && p.ctx.Err() == nil {
				mounted = false
				p.event(corev1.EventTypeWarning, "FailedMount",
					fmt.Sprintf("MountVolume.SetUp failed for volume %q : %v", volume.Name, err))
			}
		}
		if p.mountFailed.Swap(!mounted) == mounted {
			p.report()
		}
		return mounted
	})
}

// waitForEnv blocks until the sources of the container's variables exist. It returns false if the
// Pod stops first. The status and event are from startContainer in pkg/kubelet/kuberuntime.
func (c *container) waitForEnv() bool {
	reported := ""
	return c.pod.retryUntil(func() bool {
		err := c.pod.checkEnv(c.spec)
		if err != nil && c.pod.ctx.Err() == nil {
			c.pod.event(corev1.EventTypeWarning, "Failed", "Error: "+err.Error())
			if reported != err.Error() {
				reported = err.Error()
				c.set(func() { c.state = waiting("CreateContainerConfigError", reported) })
			}
		}
		return err == nil
	})
}

func (p *podRunner) retryUntil(attempt func() bool) bool {
	for !attempt() {
		select {
		case <-p.ctx.Done():
			return false
		case <-time.After(referenceRetryInterval):
		}
	}
	return p.ctx.Err() == nil
}

// checkEnv returns the first error of makeEnvironmentVariables in pkg/kubelet/kubelet_pods.go.
func (p *podRunner) checkEnv(spec corev1.Container) error {
	for _, source := range spec.EnvFrom {
		var err error
		if ref := source.ConfigMapRef; ref != nil {
			_, err = p.getConfigMap(ref.Name, ref.Optional)
		} else if ref := source.SecretRef; ref != nil {
			_, err = p.getSecret(ref.Name, ref.Optional)
		}
		if err != nil {
			return err
		}
	}
	for _, variable := range spec.Env {
		if err := p.checkVariable(ptr.Deref(variable.ValueFrom, corev1.EnvVarSource{})); err != nil {
			return err
		}
	}
	return nil
}

func (p *podRunner) checkVariable(source corev1.EnvVarSource) error {
	if ref := source.ConfigMapKeyRef; ref != nil && !ptr.Deref(ref.Optional, false) {
		object, err := p.getConfigMap(ref.Name, nil)
		if err != nil {
			return err
		}
		if _, ok := object.Data[ref.Key]; !ok {
			return fmt.Errorf("couldn't find key %v in ConfigMap %v/%v", ref.Key, p.pod.Namespace, ref.Name)
		}
	}
	if ref := source.SecretKeyRef; ref != nil && !ptr.Deref(ref.Optional, false) {
		object, err := p.getSecret(ref.Name, nil)
		if err != nil {
			return err
		}
		if _, ok := object.Data[ref.Key]; !ok {
			return fmt.Errorf("couldn't find key %v in Secret %v/%v", ref.Key, p.pod.Namespace, ref.Name)
		}
	}
	return nil
}

func (p *podRunner) checkVolume(volume corev1.Volume) error {
	if ref := volume.ConfigMap; ref != nil {
		return p.checkConfigMapItems(ref.Name, ref.Items, ref.Optional)
	}
	if ref := volume.Secret; ref != nil {
		return p.checkSecretItems(ref.SecretName, ref.Items, ref.Optional)
	}
	var errs []error
	for _, source := range ptr.Deref(volume.Projected, corev1.ProjectedVolumeSource{}).Sources {
		if ref := source.ConfigMap; ref != nil {
			errs = append(errs, p.checkConfigMapItems(ref.Name, ref.Items, ref.Optional))
		} else if ref := source.Secret; ref != nil {
			errs = append(errs, p.checkSecretItems(ref.Name, ref.Items, ref.Optional))
		}
	}
	return utilerrors.NewAggregate(errs)
}

func (p *podRunner) checkConfigMapItems(name string, items []corev1.KeyToPath, optional *bool) error {
	object, err := p.getConfigMap(name, optional)
	if err == nil {
		_, err = configmap.MakePayload(items, object, new(int32), ptr.Deref(optional, false))
	}
	return err
}

func (p *podRunner) checkSecretItems(name string, items []corev1.KeyToPath, optional *bool) error {
	object, err := p.getSecret(name, optional)
	if err == nil {
		_, err = secret.MakePayload(items, object, new(int32), ptr.Deref(optional, false))
	}
	return err
}

func (p *podRunner) getConfigMap(name string, optional *bool) (*corev1.ConfigMap, error) {
	object, err := p.client.CoreV1().ConfigMaps(p.pod.Namespace).Get(p.ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return &corev1.ConfigMap{}, notFound("configmap", name, optional)
	}
	return object, err
}

func (p *podRunner) getSecret(name string, optional *bool) (*corev1.Secret, error) {
	object, err := p.client.CoreV1().Secrets(p.pod.Namespace).Get(p.ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return &corev1.Secret{}, notFound("secret", name, optional)
	}
	return object, err
}

// notFound names the resource in the singular, as the kubelet's watch-based cache does.
func notFound(resource, name string, optional *bool) error {
	if ptr.Deref(optional, false) {
		return nil
	}
	return apierrors.NewNotFound(corev1.Resource(resource), name)
}

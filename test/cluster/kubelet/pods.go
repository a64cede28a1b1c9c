package kubelet

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/cache"
)

// DisplayOnlyLabel marks Pods that the kubelets neither watch nor run. Scale tests create tens
// of thousands of them.
const DisplayOnlyLabel = "test-cluster.gatehouse.test/shown-only"

func (k *kubelet) watchPods(ctx context.Context) {
	filter := func(options *metav1.ListOptions) {
		options.FieldSelector = fields.OneTermEqualSelector("spec.nodeName", k.node).String()
		options.LabelSelector = "!" + DisplayOnlyLabel
	}
	watch := cache.NewFilteredListWatchFromClient(k.client.CoreV1().RESTClient(), "pods", "", filter)
	informer := cache.NewSharedInformer(watch, &corev1.Pod{}, 0)
	// This fails only if the informer has stopped.
	_, _ = informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(object any) { k.sync(object.(*corev1.Pod)) },
		UpdateFunc: func(_, object any) { k.sync(object.(*corev1.Pod)) },
		DeleteFunc: func(object any) {
			if tombstone, ok := object.(cache.DeletedFinalStateUnknown); ok {
				object = tombstone.Obj
			}
			if pod, ok := object.(*corev1.Pod); ok {
				k.forget(pod.UID)
			}
		},
	})
	informer.Run(ctx.Done())
}

func (k *kubelet) sync(pod *corev1.Pod) {
	ended := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
	k.mu.Lock()
	p := k.pods[pod.UID]
	if p == nil && pod.DeletionTimestamp == nil && !ended {
		p = newPodRunner(pod, k.client, k.recorder, k.podFolder(pod))
		k.pods[pod.UID] = p
		p.start()
	}
	k.mu.Unlock()
	switch {
	case pod.DeletionTimestamp == nil:
		if p != nil {
			p.startEphemeral(pod.Spec.EphemeralContainers)
		}
	case p == nil: // ended before, or known only as being deleted
		k.remove(pod)
	case p.terminating.CompareAndSwap(false, true):
		go func() {
			grace := time.Duration(0)
			if seconds := pod.DeletionGracePeriodSeconds; seconds != nil {
				grace = time.Duration(*seconds) * time.Second
			}
			p.event(corev1.EventTypeNormal, "Killing", "Stopping containers")
			p.stop(grace)
			k.remove(pod)
		}()
	}
}

// remove completes a graceful deletion, which is the kubelet's job. The Pod may already be
// gone.
func (k *kubelet) remove(pod *corev1.Pod) {
	zero := int64(0)
	_ = k.client.CoreV1().Pods(pod.Namespace).Delete(context.Background(), pod.Name, metav1.DeleteOptions{
		GracePeriodSeconds: &zero, Preconditions: metav1.NewUIDPreconditions(string(pod.UID))})
}

func (k *kubelet) forget(uid types.UID) {
	k.mu.Lock()
	p := k.pods[uid]
	delete(k.pods, uid)
	k.mu.Unlock()
	if p != nil {
		go p.stop(0)
	}
}

// find returns the pod that runs under a name, or nil.
func (k *kubelet) find(namespace, name string) *podRunner {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		if p.pod.Namespace == namespace && p.pod.Name == name {
			return p
		}
	}
	return nil
}

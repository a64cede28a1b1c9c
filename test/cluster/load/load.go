// Package load fills a cluster: many objects through the API, tens of
// thousands of pods straight into etcd, and a stream of changes.
package load

import (
	"context"
	"fmt"
	"sort"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
)

// createFunc creates object i of a kind.
type createFunc func(ctx context.Context, client kubernetes.Interface, namespace string, i int) error

var creators = map[string]createFunc{
	"pods": func(ctx context.Context, client kubernetes.Interface, namespace string, i int) error {
		_, err := client.CoreV1().Pods(namespace).Create(ctx, displayOnlyPod(fmt.Sprintf("load-%06d", i), i), metav1.CreateOptions{})
		return err
	},
	"configmaps": func(ctx context.Context, client kubernetes.Interface, namespace string, i int) error {
		_, err := client.CoreV1().ConfigMaps(namespace).Create(ctx, &corev1.ConfigMap{
			ObjectMeta: loadMeta(i), Data: map[string]string{"key": fmt.Sprint("value-", i)}}, metav1.CreateOptions{})
		return err
	},
	"secrets": func(ctx context.Context, client kubernetes.Interface, namespace string, i int) error {
		_, err := client.CoreV1().Secrets(namespace).Create(ctx, &corev1.Secret{
			ObjectMeta: loadMeta(i), StringData: map[string]string{"password": fmt.Sprint("secret-", i)}}, metav1.CreateOptions{})
		return err
	},
	"services": func(ctx context.Context, client kubernetes.Interface, namespace string, i int) error {
		_, err := client.CoreV1().Services(namespace).Create(ctx, &corev1.Service{
			// Headless, because large counts would exhaust the cluster IP range.
			ObjectMeta: loadMeta(i), Spec: corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone,
				Selector: map[string]string{"app": appName(i)}, Ports: []corev1.ServicePort{{Port: 80}}}}, metav1.CreateOptions{})
		return err
	},
	"serviceaccounts": func(ctx context.Context, client kubernetes.Interface, namespace string, i int) error {
		_, err := client.CoreV1().ServiceAccounts(namespace).Create(ctx, &corev1.ServiceAccount{ObjectMeta: loadMeta(i)}, metav1.CreateOptions{})
		return err
	},
	"deployments": func(ctx context.Context, client kubernetes.Interface, namespace string, i int) error {
		_, err := client.AppsV1().Deployments(namespace).Create(ctx, deployment(i), metav1.CreateOptions{})
		return err
	},
	"events": func(ctx context.Context, client kubernetes.Interface, namespace string, i int) error {
		_, err := client.CoreV1().Events(namespace).Create(ctx, event(namespace, i), metav1.CreateOptions{})
		return err
	},
	"namespaces": func(ctx context.Context, client kubernetes.Interface, _ string, i int) error {
		_, err := client.CoreV1().Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: loadMeta(i)}, metav1.CreateOptions{})
		return err
	},
}

// Kinds returns the kinds that Create supports.
func Kinds() []string {
	kinds := make([]string, 0, len(creators))
	for kind := range creators {
		kinds = append(kinds, kind)
	}
	sort.Strings(kinds)
	return kinds
}

// Create creates count objects through the API, named load-000000 and so on.
func Create(ctx context.Context, client kubernetes.Interface, kind, namespace string, count, concurrency int) error {
	create := creators[kind]
	if create == nil {
		return fmt.Errorf("unknown kind %q: use one of %s", kind, strings.Join(Kinds(), ", "))
	}
	if err := ensureNamespace(ctx, client, namespace); err != nil {
		return err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	numbers := make(chan int)
	var group sync.WaitGroup
	for range concurrency {
		group.Go(func() {
			for i := range numbers {
				if err := create(ctx, client, namespace, i); err != nil {
					cancel(fmt.Errorf("%s %d: %w", kind, i, err))
				}
			}
		})
	}
	for i := range count {
		select {
		case numbers <- i:
			continue
		case <-ctx.Done():
		}
		break
	}
	close(numbers)
	group.Wait()
	return context.Cause(ctx)
}

// ensureNamespace creates the namespace if needed and waits for its default ServiceAccount,
// which Pods require.
func ensureNamespace(ctx context.Context, client kubernetes.Interface, name string) error {
	_, err := client.CoreV1().Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	for {
		_, err := client.CoreV1().ServiceAccounts(name).Get(ctx, "default", metav1.GetOptions{})
		if err == nil || !apierrors.IsNotFound(err) {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(20 * time.Millisecond):
		}
	}
}

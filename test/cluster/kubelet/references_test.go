package kubelet

import (
	"path/filepath"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/tools/record"
)

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Name: name, Namespace: "default"} }

// startWithReferences runs a Pod next to a ConfigMap and a Secret named "app".
func startWithReferences(t *testing.T, spec string) (*podRunner, chan string) {
	t.Helper()
	pod := &corev1.Pod{ObjectMeta: named("test")}
	if err := yaml.UnmarshalStrict([]byte(spec), &pod.Spec); err != nil {
		t.Fatal(err)
	}
	client := fake.NewSimpleClientset(pod,
		&corev1.ConfigMap{ObjectMeta: named("app"), Data: map[string]string{"a": ""}, BinaryData: map[string][]byte{"bin": nil}},
		&corev1.Secret{ObjectMeta: named("app"), Data: map[string][]byte{"a": nil}})
	recorder := record.NewFakeRecorder(1000)
	p := newPodRunner(pod, client, recorder, filepath.Join(t.TempDir(), "pod"))
	p.start()
	t.Cleanup(func() { p.stop(0) })
	return p, recorder.Events
}

func withEnvFrom(source string) string {
	return "containers: [{name: main, envFrom: [{" + source + "}]}]"
}

func withEnv(source string) string {
	return "containers: [{name: main, env: [{name: A, valueFrom: {" + source + "}}]}]"
}

func withVolume(source string) string {
	return "containers: [{name: main, volumeMounts: [{name: v}]}]\nvolumes: [{name: v, " + source + "}]"
}

func expectWaiting(t *testing.T, spec, event string, want corev1.ContainerStateWaiting) {
	t.Helper()
	p, events := startWithReferences(t, spec)
	if got := <-events; got != event {
		t.Fatalf("%s: event %q", spec, got)
	}
	eventually(t, "the status is written for "+spec, func() bool {
		pod, err := p.client.CoreV1().Pods("default").Get(t.Context(), "test", metav1.GetOptions{})
		return err == nil && pod.Status.Phase == corev1.PodPending && *pod.Status.ContainerStatuses[0].State.Waiting == want &&
			(pod.Status.PodIP != "") == (want.Reason == "CreateContainerConfigError")
	})
}

func TestMissingEnvSource(t *testing.T) {
	for spec, message := range map[string]string{
		withEnvFrom("configMapRef: {name: x}"):            `configmap "x" not found`,
		withEnvFrom("secretRef: {name: x}"):               `secret "x" not found`,
		withEnv("configMapKeyRef: {name: x, key: a}"):     `configmap "x" not found`,
		withEnv("secretKeyRef: {name: x, key: a}"):        `secret "x" not found`,
		withEnv("configMapKeyRef: {name: app, key: bin}"): "couldn't find key bin in ConfigMap default/app",
		withEnv("secretKeyRef: {name: app, key: b}"):      "couldn't find key b in Secret default/app",
	} {
		expectWaiting(t, spec, "Warning Failed Error: "+message,
			corev1.ContainerStateWaiting{Reason: "CreateContainerConfigError", Message: message})
	}
}

func TestMissingVolumeSource(t *testing.T) {
	for source, message := range map[string]string{
		"configMap: {name: x}":                                                `configmap "x" not found`,
		"secret: {secretName: x}":                                             `secret "x" not found`,
		"configMap: {name: app, items: [{key: b}]}":                           "configmap references non-existent config key: b",
		"secret: {secretName: app, items: [{key: b}]}":                        "references non-existent secret key: b",
		"projected: {sources: [{secret: {name: x}}, {configMap: {name: x}}]}": `[secret "x" not found, configmap "x" not found]`,
	} {
		event := `Warning FailedMount MountVolume.SetUp failed for volume "v" : ` + message
		expectWaiting(t, withVolume(source), event, corev1.ContainerStateWaiting{Reason: "ContainerCreating"})
		expectWaiting(t, withVolume(source)+"\ninitContainers: [{name: init}]", event, corev1.ContainerStateWaiting{Reason: "PodInitializing"})
	}
}

func TestStartsWithPresentOptionalOrUnmountedSources(t *testing.T) {
	for _, spec := range []string{
		withEnv("secretKeyRef: {name: app, key: a}"),
		withEnv("configMapKeyRef: {name: app, key: b, optional: true}"),
		withEnvFrom("secretRef: {name: x, optional: true}"),
		withVolume("configMap: {name: app, items: [{key: a}, {key: bin}]}"),
		withVolume("secret: {secretName: app, items: [{key: b}], optional: true}"),
		withVolume("projected: {sources: [{configMap: {name: x, optional: true}}]}"),
		"containers: [{name: main}]\nvolumes: [{name: v, secret: {secretName: x}}]",
	} {
		_, events := startWithReferences(t, spec)
		if got := <-events; got != "Normal Started Started container main" {
			t.Errorf("%s: event %q", spec, got)
		}
	}
}

func TestStartsWhenSourceAppears(t *testing.T) {
	for _, spec := range []string{withEnvFrom("secretRef: {name: x}"), withVolume("secret: {secretName: x}")} {
		p, events := startWithReferences(t, spec)
		<-events
		if _, err := p.client.CoreV1().Secrets("default").Create(t.Context(), &corev1.Secret{ObjectMeta: named("x")}, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
		eventually(t, "the Pod runs", func() bool { return phase(p) == corev1.PodRunning })
	}
}

func TestDeletedSourceFailsOnlyTheNextStart(t *testing.T) {
	p, events := startWithReferences(t, `restartPolicy: Always
containers:
- {name: stable, envFrom: [{secretRef: {name: app}}]}
- {name: exiting, envFrom: [{secretRef: {name: app}}], command: ["true"]}`)
	for <-events != "Normal Started Started container stable" {
	}
	if err := p.client.CoreV1().Secrets("default").Delete(t.Context(), "app", metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the restart fails", func() bool {
		state := p.container("exiting").status().State.Waiting
		return state != nil && state.Reason == "CreateContainerConfigError"
	})
	if !p.container("stable").status().Ready {
		t.Error("the running container stopped")
	}
}

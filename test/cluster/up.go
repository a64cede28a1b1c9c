package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"gatehouse.test/cluster/controlplane"
	"gatehouse.test/cluster/kubelet"
	"gatehouse.test/cluster/pki"
	"gatehouse.test/cluster/ports"
	"gatehouse.test/cluster/profile"
	"gatehouse.test/cluster/webhook"
	"k8s.io/component-base/version"
	"k8s.io/klog/v2"
)

// readyLine is printed as one line of JSON once the cluster is usable.
type readyLine struct {
	Kubeconfig      string `json:"kubeconfig"`
	TokenKubeconfig string `json:"tokenKubeconfig"`
	Server          string `json:"server"`
	CAFile          string `json:"caFile"`
	WebhookURL      string `json:"webhookURL"`
	WebhookCA       string `json:"webhookCA"`
	// WebhookServiceIP and WebhookServicePort are where the endpoints of a
	// webhook's Service must point; empty on a machine with loopback only.
	WebhookServiceIP   string `json:"webhookServiceIP"`
	WebhookServicePort int    `json:"webhookServicePort"`
	AuditLog           string `json:"auditLog,omitempty"`
	Log                string `json:"log"`
	Version            string `json:"version"`
	ReadyMs            int64  `json:"readyMs"`
}

type upOptions struct {
	dir, profile             string
	nodes, port, parent      int
	keep, audit, untilClosed bool
	apiServerFlags           []string
}

func parseUp(args []string) (upOptions, error) {
	var o upOptions
	flags := flag.NewFlagSet("up", flag.ContinueOnError)
	flags.StringVar(&o.dir, "dir", "", "state folder; emptied at the start and the end unless -keep")
	flags.StringVar(&o.profile, "profile", "default", "served APIs: default (as a stock server) or all (alpha and beta too)")
	flags.IntVar(&o.nodes, "nodes", 2, "number of fake nodes")
	flags.IntVar(&o.port, "port", 0, "API server port (0: any free one, or the kept one)")
	flags.BoolVar(&o.keep, "keep", false, "keep the folder, and start again on a kept one with the same keys, ports and objects")
	flags.BoolVar(&o.audit, "audit", false, "write an audit log (audit.log in the folder)")
	flags.BoolVar(&o.untilClosed, "until-stdin-closes", false, "stop when standard input closes; the lines keep and discard on it override -keep at the end")
	flags.IntVar(&o.parent, "parent-pid", 0, "stop when this process has ended")
	flags.Func("apiserver-flags", "more kube-apiserver flags, separated by spaces; may be repeated", func(text string) error {
		o.apiServerFlags = append(o.apiServerFlags, strings.Fields(text)...)
		return nil
	})
	if err := flags.Parse(args); err != nil {
		return o, err
	}
	if o.dir == "" {
		return o, errors.New("-dir is missing: name a folder for the cluster's state")
	}
	var err error
	o.dir, err = filepath.Abs(o.dir)
	return o, err
}

func up(ctx context.Context, args []string) error {
	start := time.Now()
	options, err := parseUp(args)
	if err != nil {
		return err
	}
	apiProfile, err := profile.Parse(options.profile)
	if err != nil {
		return err
	}
	saved, err := openState(options.dir, options.keep)
	if err != nil {
		return err
	}
	log, err := captureLog(options.dir)
	if err != nil {
		return err
	}
	var keep atomic.Bool
	keep.Store(options.keep)
	ctx, cancel := withLifetime(ctx, options.untilClosed, options.parent, &keep)
	defer cancel()
	// Write the state file first, so that a folder left by a failure can be reused.
	if err := saved.write(options.dir); err != nil {
		return err
	}
	err = runCluster(ctx, options, apiProfile, saved, log, start)
	klog.Flush()
	if err != nil && ctx.Err() == nil {
		// Keep the folder, because its log explains the failure.
		return fmt.Errorf("%w\nthe components' log is %s", err, log)
	}
	if keep.Load() {
		return nil
	}
	return saved.discard(options.dir)
}

// runCluster starts all components, prints the ready line, and runs until the context ends or
// a component fails.
func runCluster(ctx context.Context, options upOptions, apiProfile profile.Profile, saved state, log string, start time.Time) (err error) {
	ca, err := pki.Open(filepath.Join(options.dir, "pki"))
	if err != nil {
		return err
	}
	if options.port == 0 {
		options.port = saved.Port
	}
	// After a restart, the previous process may still hold the port.
	listener, err := ports.ListenStable("127.0.0.1", options.port, 10*time.Second)
	if err != nil {
		return fmt.Errorf("kube-apiserver: %w", err)
	}
	// Start the webhook server first, so that outgoing connections cannot take its ports.
	hooks, err := webhook.Start(ca, saved.WebhookPort, saved.WebhookServicePort)
	if err != nil {
		listener.Close()
		return fmt.Errorf("webhook server: %w", err)
	}
	defer hooks.Stop()
	plane, err := controlplane.Start(ctx, ca, listener, controlplane.Options{
		Dir: options.dir, Profile: apiProfile, APIServerFlags: options.apiServerFlags, Audit: options.audit, Log: logf})
	if err != nil {
		return err
	}
	defer plane.Stop()
	nodes, err := kubelet.Start(ca, plane.Client, filepath.Join(options.dir, "pods"), options.nodes)
	if err != nil {
		return fmt.Errorf("kubelets: %w", err)
	}
	defer func() { err = errors.Join(err, nodes.Stop()) }()
	saved.Port, saved.WebhookPort, saved.WebhookServicePort = ports.Number(listener), hooks.Port, hooks.ServicePort
	if err := saved.write(options.dir); err != nil {
		return err
	}
	if err := plane.WaitUsable(ctx, options.nodes); err != nil {
		return err
	}
	if hooks.ServiceIP == "" {
		printStatus("this machine has no non-loopback address: webhooks can be called by URL only, not through a Service")
	}
	if err := printReadyLine(options, plane, hooks, log, start); err != nil {
		return err
	}
	select {
	case <-ctx.Done():
		return nil
	case err := <-plane.Failed:
		return err
	}
}

func printReadyLine(options upOptions, plane *controlplane.ControlPlane, hooks *webhook.Server, log string, start time.Time) error {
	ca := plane.CA.Path("ca.crt")
	line := readyLine{
		Kubeconfig: plane.Kubeconfig, TokenKubeconfig: filepath.Join(options.dir, "token.kubeconfig"),
		Server: plane.Server, CAFile: ca, WebhookURL: hooks.URL, WebhookCA: ca,
		WebhookServiceIP: hooks.ServiceIP, WebhookServicePort: hooks.ServicePort,
		Log: log, Version: version.Get().GitVersion, ReadyMs: time.Since(start).Milliseconds(),
	}
	if options.audit {
		line.AuditLog = filepath.Join(options.dir, controlplane.AuditLogFile)
	}
	return json.NewEncoder(os.Stdout).Encode(line)
}

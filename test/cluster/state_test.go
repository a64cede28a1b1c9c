package main

import (
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
)

func TestOpenState(t *testing.T) {
	const foreign, ours = "somebody's file", stateFile
	saved := state{Created: true, Port: 1, WebhookPort: 2, WebhookServicePort: 3}
	for _, test := range []struct {
		name      string
		setup     func(t *testing.T, dir string)
		keep      bool
		want      state
		fails     bool
		wantFiles int
	}{
		{name: "no folder", setup: func(*testing.T, string) {}, want: state{Created: true}},
		{name: "an empty folder", setup: func(t *testing.T, dir string) { makeFiles(t, dir) }},
		{name: "an unrelated folder", setup: func(t *testing.T, dir string) { makeFiles(t, dir, foreign) }, fails: true, wantFiles: 1},
		{name: "an unrelated folder, to keep", setup: func(t *testing.T, dir string) { makeFiles(t, dir, foreign) }, keep: true, fails: true, wantFiles: 1},
		{name: "a cluster's folder", setup: func(t *testing.T, dir string) { makeFiles(t, dir, "etcd"); writeState(t, saved, dir) }, want: state{Created: true}},
		{name: "a kept one", setup: func(t *testing.T, dir string) { makeFiles(t, dir, "etcd"); writeState(t, saved, dir) }, keep: true, want: saved, wantFiles: 2},
		{name: "a broken one", setup: func(t *testing.T, dir string) { makeFiles(t, dir, ours) }, keep: true, fails: true, wantFiles: 1},
	} {
		dir := filepath.Join(t.TempDir(), "state")
		test.setup(t, dir)
		got, err := openState(dir, test.keep)
		if (err != nil) != test.fails || got != test.want {
			t.Errorf("%s: got %+v, %v", test.name, got, err)
		}
		if entries, err := os.ReadDir(dir); err != nil || len(entries) != test.wantFiles {
			t.Errorf("%s: %d files left, %v", test.name, len(entries), err)
		}
	}
}

func makeFiles(t *testing.T, dir string, names ...string) {
	t.Helper()
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func writeState(t *testing.T, s state, dir string) {
	t.Helper()
	if err := s.write(dir); err != nil {
		t.Fatal(err)
	}
}

func TestDiscardRemovesTheFolderOnlyIfItWasMade(t *testing.T) {
	for _, created := range []bool{true, false} {
		dir := filepath.Join(t.TempDir(), "state")
		makeFiles(t, dir, "etcd", stateFile)
		if err := (state{Created: created}).discard(dir); err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(dir); os.IsNotExist(err) != created {
			t.Errorf("made %t: %v", created, err)
		}
	}
}

func TestReadCommands(t *testing.T) {
	for input, want := range map[string]bool{"": true, "discard\n": false, "discard\nkeep\n": true, "nonsense\n": true, "discard": false} {
		var keep atomic.Bool
		keep.Store(true)
		readCommands(strings.NewReader(input), &keep)
		if keep.Load() != want {
			t.Errorf("%q: keep is %t", input, keep.Load())
		}
	}
}

func TestUpFlags(t *testing.T) {
	got, err := parseUp([]string{"-dir", "x", "--apiserver-flags", "--a=1 --b=2", "--apiserver-flags", "--c=3"})
	if err != nil || strings.Join(got.apiServerFlags, " ") != "--a=1 --b=2 --c=3" || !filepath.IsAbs(got.dir) || got.nodes != 2 {
		t.Errorf("got %+v, %v", got, err)
	}
	if _, err := parseUp(nil); err == nil || !strings.Contains(err.Error(), "-dir is missing") {
		t.Errorf("no folder: %v", err)
	}
}

func TestProcessExists(t *testing.T) {
	if !processExists(os.Getpid()) {
		t.Error("the current process was not found")
	}
	if processExists(1 << 30) {
		t.Error("there is no such process")
	}
}

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// stateFile identifies a cluster's folder and stores the settings needed for a restart.
const stateFile = "cluster.json"

// state holds the ports that must survive a restart, because clients and webhook
// configurations refer to them.
type state struct {
	// Created is true if the cluster created the folder, and so should remove it.
	Created            bool `json:"made"`
	Port               int  `json:"port"`
	WebhookPort        int  `json:"webhookPort"`
	WebhookServicePort int  `json:"webhookServicePort"`
}

// openState prepares the folder and empties it unless keep is set. It rejects a non-empty
// folder without a state file, so that a mistyped path deletes nothing.
func openState(dir string, keep bool) (state, error) {
	_, err := os.Stat(dir)
	created := errors.Is(err, fs.ErrNotExist)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return state{}, err
	}
	text, err := os.ReadFile(filepath.Join(dir, stateFile))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		entries, err := os.ReadDir(dir)
		if err != nil {
			return state{}, err
		}
		if len(entries) > 0 {
			return state{}, fmt.Errorf("%s is not empty and not the folder of a cluster (no %s in it): choose another", dir, stateFile)
		}
		return state{Created: created}, nil
	case err != nil:
		return state{}, err
	}
	var saved state
	if err := json.Unmarshal(text, &saved); err != nil {
		return state{}, fmt.Errorf("%s: %w", stateFile, err)
	}
	if !keep {
		return state{Created: saved.Created}, emptyFolder(dir)
	}
	return saved, nil
}

// discard removes the cluster's files, and the folder if the cluster created it.
func (s state) discard(dir string) error {
	if s.Created {
		return os.RemoveAll(dir)
	}
	return emptyFolder(dir)
}

func (s state) write(dir string) error {
	text, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, stateFile), text, 0o600)
}

func emptyFolder(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if err := os.RemoveAll(filepath.Join(dir, entry.Name())); err != nil {
			return err
		}
	}
	return nil
}

package server

import (
	"dragg/alpha/access"
	"dragg/alpha/internal/backups"
	"dragg/alpha/jobs"
	"dragg/cluster"
)

// ExportSource returns the source of the exports of s, for tests in package server_test.
func ExportSource(s *Server) jobs.Source { return s.cfg.Backups.ExportSource(access.System(0), false) }

// ZeroOf returns the Zero of s.
func ZeroOf(s *Server) cluster.Zero { return s.cfg.Zero }

// BackupsOf returns the backups of s.
func BackupsOf(s *Server) *backups.Service { return s.cfg.Backups }

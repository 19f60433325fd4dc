package admin

import (
	"net/http"
	"strings"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// BackupSchedule makes an Alpha back up the cluster repeatedly.
type BackupSchedule struct {
	Name          string    `json:"name"`
	To            string    `json:"to"`
	Every         string    `json:"every"`                    // a duration such as 1h
	Keep          string    `json:"keep,omitempty"`           // time for which backups are kept; default: forever
	EncryptionKey string    `json:"encryption_key,omitempty"` // name of the file with the key, on the Alphas
	Position      uint64    `json:"position,omitempty"`       // commit timestamp at the end of the last backup
	Time          time.Time `json:"time,omitzero"`            // time of the position
	Error         string    `json:"error,omitempty"`          // error of the last attempt
	Warning       string    `json:"warning,omitempty"`        // only in the response of PUT: a probable mistake in the schedule
}

// BackupSchedules is the response of GET /v1/backups.
type BackupSchedules struct {
	Backups []BackupSchedule `json:"backups"`
}

func backupsOf(s *pb.ZeroState) BackupSchedules {
	out := BackupSchedules{Backups: []BackupSchedule{}}
	for _, f := range s.Followers {
		if f.Backup != nil {
			out.Backups = append(out.Backups, scheduleOf(f))
		}
	}
	return out
}

func scheduleOf(f *pb.Follower) BackupSchedule {
	out := BackupSchedule{
		Name: f.Name, To: f.Backup.GetTo(), Every: durationText(f.Backup.GetEveryMs()), EncryptionKey: f.Backup.GetKeyFile(),
		Position: f.Position, Time: graph.Timestamp(f.Position).Time(), Error: f.Error,
	}
	if keep := f.Backup.GetKeepMs(); keep > 0 {
		out.Keep = durationText(keep)
	}
	return out
}

func durationText(ms int64) string { return (time.Duration(ms) * time.Millisecond).String() }

// minBackupInterval is the minimum interval of scheduled backups.
const minBackupInterval = time.Second

// setBackup adds a schedule, or changes an existing one.
func (v *V1) setBackup(r *http.Request) (any, error) {
	var in BackupSchedule
	if err := readBody(r, &in); err != nil {
		return nil, err
	}
	if !strings.HasPrefix(in.To, "/") && !(strings.HasPrefix(in.To, "s3://") && len(in.To) > len("s3://")) {
		return nil, fault.New(fault.Invalid, "to: %q is not the full path of a directory, or s3://BUCKET/PATH", in.To)
	}
	every, err := time.ParseDuration(in.Every)
	if err != nil || every < minBackupInterval {
		return nil, fault.New(fault.Invalid, "every: %q is not a duration of at least a second, such as 1h", in.Every)
	}
	keep := time.Duration(0)
	if in.Keep != "" {
		if keep, err = time.ParseDuration(in.Keep); err != nil || keep < 0 {
			return nil, fault.New(fault.Invalid, "keep: %q is not a duration such as 720h", in.Keep)
		}
	}
	f, err := v.zeros.SetFollower(r.Context(), &pb.FollowerChange{Follower: &pb.Follower{
		Name: in.Name, Error: "the first backup is not complete",
		Backup: &pb.BackupSchedule{To: in.To, EveryMs: every.Milliseconds(), KeepMs: keep.Milliseconds(), KeyFile: in.EncryptionKey},
	}})
	if err != nil {
		return nil, err
	}
	out := scheduleOf(f)
	if v.EncryptsData && in.EncryptionKey == "" {
		out.Warning = "the database is encrypted, but these backups are not; " +
			"to encrypt them, add the schedule again with --encryption-key and a new destination"
	}
	return out, nil
}

// removeBackup removes a schedule. Its backups are not deleted.
func (v *V1) removeBackup(r *http.Request) (any, error) {
	removed, err := v.remove(r, &pb.Follower{Backup: &pb.BackupSchedule{}})
	if err != nil {
		return nil, err
	}
	return scheduleOf(removed), nil
}

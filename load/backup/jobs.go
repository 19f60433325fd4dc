package backup

import "dragg/protos/pb"

// jobsFormat is the format of the list of jobs in the first part of a backup.
const jobsFormat = 1

// SetJobs stores the settings of the feeds and schedules of backups among followers in b, so that a restore can list them.
func SetJobs(b *pb.BackupBegin, followers []*pb.Follower) {
	b.JobsFormat, b.Jobs = jobsFormat, nil
	for _, f := range followers {
		if f.Feed != nil || f.Backup != nil {
			b.Jobs = append(b.Jobs, &pb.Follower{Namespace: f.Namespace, Name: f.Name, Feed: f.Feed, Backup: f.Backup})
		}
	}
}

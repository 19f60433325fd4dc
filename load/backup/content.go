package backup

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
)

// content is an encoded pb.BackupFile. Only a few of its parts are decoded at a time, because they then take ten times the memory.
type content []byte

// with appends a part.
func (c content) with(part *pb.BackupPart) (content, error) {
	return proto.MarshalOptions{}.MarshalAppend(c, &pb.BackupFile{Parts: []*pb.BackupPart{part}})
}

// each decodes the parts one after the other, and passes them to visit.
func (c content) each(visit func(*pb.BackupPart) error) error {
	for len(c) > 0 {
		_, _, size := protowire.ConsumeField(c)
		if size < 0 {
			return protowire.ParseError(size)
		}
		var one pb.BackupFile
		if err := proto.Unmarshal(c[:size], &one); err != nil {
			return err
		}
		if c = c[size:]; len(one.Parts) == 0 { // an unknown field
			continue
		}
		if err := visit(one.Parts[0]); err != nil {
			return err
		}
	}
	return nil
}

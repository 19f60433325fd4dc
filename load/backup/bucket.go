package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"dragg/internal/retry"
)

// bucket is a Store in an S3 service.
type bucket struct {
	client *minio.Client
	name   string
	prefix string // prefix of the names of all objects
}

// Credentials permit the use of a bucket. The zero value stands for the credentials in the environment.
type Credentials struct {
	AccessKey, SecretKey, SessionToken string
	Anonymous                          bool // the bucket needs no credentials
}

func (c Credentials) provider() *credentials.Credentials {
	switch {
	case c.Anonymous:
		return credentials.NewStaticV4("", "", "")
	case c.AccessKey != "":
		return credentials.NewStaticV4(c.AccessKey, c.SecretKey, c.SessionToken)
	}
	return credentials.NewChainCredentials([]credentials.Provider{
		&credentials.EnvAWS{}, &credentials.EnvMinio{}, &credentials.FileAWSCredentials{}, &credentials.IAM{},
	})
}

// bucketLocation is the place of a bucket, and of the files in it.
type bucketLocation struct {
	service      string // URL of the S3 service
	region       string // "" if the URL determines it
	name, prefix string
}

// locateBucket parses s3://BUCKET/PATH. The environment contains the address of the service, unless it is Amazon's. Tools for Dgraph name
// the service instead: s3://s3.REGION.amazonaws.com/BUCKET/PATH, or minio://HOST:PORT/BUCKET/PATH. The parameter secure=false selects HTTP.
func locateBucket(location string) (l bucketLocation, err error) {
	kind, rest, _ := strings.Cut(location, "://")
	rest, params, _ := strings.Cut(rest, "?")
	l.service, l.region = "https://s3.amazonaws.com", os.Getenv("AWS_REGION")
	for _, key := range []string{"AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3"} {
		if v := os.Getenv(key); v != "" {
			l.service = v
		}
	}
	host, path, _ := strings.Cut(rest, "/")
	isAmazon := strings.HasPrefix(host, "s3.") && strings.Contains(host, ".amazonaws.com")
	if host == "" || kind == "minio" || isAmazon {
		rest = path
		if host != "" {
			l.service, l.region = "https://"+host, ""
		}
	}
	switch params {
	case "", "secure=true":
	case "secure=false":
		l.service = "http://" + strings.TrimPrefix(l.service, "https://")
	default:
		return l, fmt.Errorf("%s: the only parameter is secure=false", location)
	}
	l.name, l.prefix, _ = strings.Cut(strings.TrimSuffix(rest, "/"), "/")
	if l.name == "" {
		return l, fmt.Errorf("%s lacks the name of a bucket: specify s3://BUCKET/PATH", location)
	}
	if l.prefix != "" {
		l.prefix += "/"
	}
	return l, nil
}

// openBucket returns the store at a location that locateBucket accepts.
func openBucket(location string, c Credentials) (*bucket, error) {
	l, err := locateBucket(location)
	if err != nil {
		return nil, err
	}
	u, err := url.Parse(l.service)
	if err != nil || u.Host == "" {
		return nil, fmt.Errorf("AWS_ENDPOINT_URL: %q is not a URL such as https://s3.example.com", l.service)
	}
	if strings.Trim(u.Path, "/") != "" { // the library would drop the path, and use whatever serves the root of the host
		return nil, fmt.Errorf("AWS_ENDPOINT_URL: %q has a path, which is not supported: use an address at which S3 is the root", l.service)
	}
	client, err := minio.New(u.Host, &minio.Options{Creds: c.provider(), Secure: u.Scheme == "https", Region: l.region})
	if err != nil {
		return nil, err
	}
	return &bucket{client: client, name: l.name, prefix: l.prefix}, nil
}

// Upload copies a file of this machine to a bucket. location is that of the directory.
func Upload(ctx context.Context, location string, c Credentials, name, path string) error {
	b, err := openBucket(location, c)
	if err != nil {
		return err
	}
	_, err = b.client.FPutObject(ctx, b.name, b.prefix+name, path, minio.PutObjectOptions{})
	return b.explain(name, err)
}

func (b *bucket) explain(name string, err error) error {
	if err == nil {
		return nil
	}
	if r, ok := errors.AsType[minio.ErrorResponse](err); ok {
		switch r.Code {
		case minio.NoSuchKey:
			err = fs.ErrNotExist
		case minio.PreconditionFailed:
			err = fs.ErrExist
		}
	}
	return fmt.Errorf("s3://%s/%s%s: %w", b.name, b.prefix, name, err)
}

// Put implements Store.
func (b *bucket) Put(ctx context.Context, name string, data []byte) error {
	return b.put(ctx, name, data, minio.PutObjectOptions{})
}

// Create implements Store. Old services ignore the condition that the file must not exist, and replace it.
func (b *bucket) Create(ctx context.Context, name string, data []byte) error {
	o := minio.PutObjectOptions{}
	o.SetMatchETagExcept("*")
	return b.put(ctx, name, data, o)
}

func (b *bucket) put(ctx context.Context, name string, data []byte, o minio.PutObjectOptions) error {
	_, err := b.client.PutObject(ctx, b.name, b.prefix+name, bytes.NewReader(data), int64(len(data)), o)
	return b.explain(name, err)
}

// Get implements Store. It repeats a download whose connection breaks after its beginning, which the library does not.
func (b *bucket) Get(ctx context.Context, name string) (data []byte, err error) {
	policy := retry.Policy{Delay: 100 * time.Millisecond, MaxDelay: 5 * time.Second, Attempts: 8, If: isBrokenDownload}
	err = policy.Do(ctx, func(*retry.Attempt) error {
		object, err := b.client.GetObject(ctx, b.name, b.prefix+name, minio.GetObjectOptions{})
		if err != nil {
			return err
		}
		data, err = io.ReadAll(object)
		return errors.Join(err, object.Close())
	})
	return data, b.explain(name, err)
}

func isBrokenDownload(err error) bool {
	op, isNetwork := errors.AsType[*net.OpError](err)
	return errors.Is(err, io.ErrUnexpectedEOF) || isNetwork && op.Op == "read"
}

// List implements Store.
func (b *bucket) List(ctx context.Context) (names []string, err error) {
	for o := range b.client.ListObjects(ctx, b.name, minio.ListObjectsOptions{Prefix: b.prefix, Recursive: true}) {
		if o.Err != nil {
			return nil, b.explain("", o.Err)
		}
		names = append(names, strings.TrimPrefix(o.Key, b.prefix))
	}
	slices.Sort(names)
	return names, nil
}

// Remove implements Store.
func (b *bucket) Remove(ctx context.Context, name string) error {
	return b.explain(name, b.client.RemoveObject(ctx, b.name, b.prefix+name, minio.RemoveObjectOptions{}))
}

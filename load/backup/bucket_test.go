package backup

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"
)

// A location has the form of other S3 clients, or the one of tools for Dgraph, which names the service.
func TestLocateBucket(t *testing.T) {
	t.Setenv("AWS_ENDPOINT_URL", "https://storage.example.com")
	t.Setenv("AWS_ENDPOINT_URL_S3", "")
	t.Setenv("AWS_REGION", "eu-central-1")
	for location, want := range map[string]bucketLocation{
		"s3://shop":                                {"https://storage.example.com", "eu-central-1", "shop", ""},
		"s3://shop/a/b/":                           {"https://storage.example.com", "eu-central-1", "shop", "a/b/"},
		"s3:///shop/a":                             {"https://storage.example.com", "eu-central-1", "shop", "a/"},
		"s3://s3.us-west-2.amazonaws.com/shop/a":   {"https://s3.us-west-2.amazonaws.com", "", "shop", "a/"},
		"minio://127.0.0.1:9000/shop?secure=false": {"http://127.0.0.1:9000", "", "shop", ""},
		"minio://store.example.com/shop?secure=no": {},
		"minio://store.example.com":                {},
		"s3://":                                    {},
	} {
		got, err := locateBucket(location)
		if want == (bucketLocation{}) {
			if err == nil {
				t.Errorf("%s: no error", location)
			}
		} else if err != nil || got != want {
			t.Errorf("%s: got %+v, %v", location, got, err)
		}
	}
}

// A download whose connection breaks is repeated.
func TestInterruptedDownload(t *testing.T) {
	var requests atomic.Int32
	service := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Last-Modified", time.Now().UTC().Format(http.TimeFormat))
		w.Header().Set("Content-Length", "7")
		if requests.Add(1) == 1 {
			fmt.Fprint(w, "con")
			return
		}
		fmt.Fprint(w, "content")
	}))
	defer service.Close()
	t.Setenv("AWS_ENDPOINT_URL", service.URL)
	t.Setenv("AWS_REGION", "test")
	b, err := openBucket("s3://backups", Credentials{Anonymous: true})
	if err != nil {
		t.Fatal(err)
	}
	if got, err := b.Get(t.Context(), "file"); err != nil || string(got) != "content" {
		t.Errorf("got %q, %v, want the whole file", got, err)
	}
	t.Setenv("AWS_ENDPOINT_URL", service.URL+"/storage/v1/s3")
	if _, err := openBucket("s3://backups", Credentials{Anonymous: true}); err == nil {
		t.Error("the path of the endpoint was ignored")
	}
}

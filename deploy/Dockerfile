# One image for all node types; the arguments select the command. Build it in the root directory:
#   docker build -f deploy/Dockerfile -t dragg:latest .
FROM golang:1.26 AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
# The program is static, because the image contains nothing else. The volume inherits the owner of the data directory.
RUN CGO_ENABLED=0 go build -trimpath -ldflags '-s -w' -o /out/bin/dragg ./cmd/dragg && mkdir /out/data

FROM scratch
COPY --from=build /out/bin/dragg /bin/dragg
COPY --from=build --chown=65532:65532 /out/data /data
USER 65532:65532
# The image has no other directory for temporary files, which large index builds need.
ENV PATH=/bin DRAGG_DATA=/data TMPDIR=/data
VOLUME /data
# The ports of an Alpha for clients: HTTP, gRPC and Bolt.
EXPOSE 8080 9080 7687
ENTRYPOINT ["/bin/dragg"]
CMD ["up"]

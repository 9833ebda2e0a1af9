# The image of `partitura serve`. Run `cargo xtask release` first.
#
#   docker build --file Dockerfile --tag IMAGE target/release-files
#   docker run --rm -p 127.0.0.1:9092-9094:9092-9094 -p 127.0.0.1:9192:9192 IMAGE --token TOKEN
#   curl -H "Authorization: Bearer TOKEN" -d crash:b1 http://127.0.0.1:9192/api/actions
#
# To the server, the host is another machine. So each API request needs the token, and the printed link contains it.
FROM gcr.io/distroless/cc-debian13:nonroot
ARG TARGETARCH
COPY --chmod=755 partitura-linux-${TARGETARCH} /partitura
COPY LICENSE THIRD-PARTY-LICENSES.txt /
EXPOSE 9092-9094 9192
# A client on the host cannot reach the container's own address. `localhost` could resolve to ::1, which the
# command above does not publish.
ENV PARTITURA_ADVERTISE=127.0.0.1
ENTRYPOINT ["/partitura", "serve", "--host", "0.0.0.0"]

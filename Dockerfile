# The image of `partitura serve`. The workflow "Release" builds the program for each platform before it.
#
#   docker run --rm -p 9092-9094:9092-9094 -p 9192:9192 IMAGE --token TOKEN
#   curl -H "Authorization: Bearer TOKEN" -d crash:b1 http://localhost:9192/api/actions
FROM gcr.io/distroless/cc-debian12:nonroot
ARG TARGETARCH
COPY --chmod=755 programs/partitura-linux-${TARGETARCH} /partitura
EXPOSE 9092-9094 9192
# A client on the host cannot reach the container's own address.
ENV PARTITURA_ADVERTISE=localhost
ENTRYPOINT ["/partitura", "serve", "--host", "0.0.0.0"]

//! One TCP connection of a Kafka client: frames in, frames out.

use super::cluster::ClusterMessage;
use crate::{Endpoint, ServeLimits};
use bytes::Bytes;
use partitura_engine::wire::SocketId;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicUsize, Ordering};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader, Interest};
use tokio::net::TcpStream;
use tokio::sync::Semaphore;
use tokio::sync::mpsc::{self, Sender, UnboundedReceiver, UnboundedSender};
use tokio_rustls::TlsAcceptor;

/// The largest request that is still read when memory is low, so that a client gets a Kafka error for its write.
const SMALL_REQUEST_BYTES: usize = 2 << 20;
/// The interval at which a connection is checked for a hang-up while reading is paused at the in-flight limit.
const HANG_UP_INTERVAL: Duration = Duration::from_millis(20);
/// How long a client may take to read one response.
const WRITE_TIMEOUT: Duration = Duration::from_secs(60);

/// The state that all connection tasks share.
pub(super) struct SharedSocketState {
    to_cluster: Sender<ClusterMessage>,
    tls: Option<TlsAcceptor>,
    last_id: AtomicU32,
    pub(super) is_short_of_memory: AtomicBool,
}

impl SharedSocketState {
    pub(super) fn new(to_cluster: Sender<ClusterMessage>, tls: Option<TlsAcceptor>) -> Self {
        Self {
            to_cluster,
            tls,
            last_id: AtomicU32::new(0),
            is_short_of_memory: AtomicBool::new(false),
        }
    }
}

/// The cluster's end of a connection. Dropping it closes the connection, after the responses that were sent.
pub(super) struct SocketHandle {
    pub(super) peer: SocketAddr,
    responses: UnboundedSender<Bytes>,
    flow: Arc<Flow>,
}

struct Flow {
    /// One permit for each request that may still be read.
    requests: Semaphore,
    unwritten_bytes: AtomicUsize,
}

impl SocketHandle {
    /// Releases the in-flight permit of a request that has no response.
    pub(super) fn release_permit(&self) {
        self.flow.requests.add_permits(1);
    }

    /// Queues a response. Fails if too many bytes are already waiting for the client to read them.
    pub(super) fn send(&self, frame: Bytes) -> Result<(), String> {
        if self.flow.unwritten_bytes.fetch_add(frame.len(), Ordering::Relaxed) > ServeLimits::UNREAD_BYTES {
            return Err("it does not read its responses".to_owned());
        }
        _ = self.responses.send(frame);
        Ok(())
    }
}

/// Serves one connection, and tells the cluster when it begins and ends.
pub(super) async fn serve(stream: TcpStream, peer: SocketAddr, endpoint: Endpoint, shared: Arc<SharedSocketState>) {
    _ = stream.set_nodelay(true);
    let id = SocketId(shared.last_id.fetch_add(1, Ordering::Relaxed));
    // The flow control that this task shares with the cluster.
    let flow = Arc::new(Flow {
        requests: Semaphore::new(ServeLimits::IN_FLIGHT_REQUESTS),
        unwritten_bytes: AtomicUsize::new(0),
    });
    let (responses, mut queue) = mpsc::unbounded_channel();
    _ = shared
        .to_cluster
        .send(ClusterMessage::Connected(
            id,
            endpoint,
            SocketHandle {
                peer,
                responses,
                flow: flow.clone(),
            },
        ))
        .await;
    // The probe is a second handle to the socket, which detects a hang-up while the stream is not being read.
    let end_reason = match (with_hang_up_probe(stream), &shared.tls) {
        (Err(error), _) => Some(error.to_string()),
        (Ok((stream, probe)), None) => talk(stream, probe, id, queue, &flow, &shared).await,
        (Ok((stream, probe)), Some(tls)) => tokio::select! {
            handshake = tls.accept(stream) => match handshake {
                Ok(stream) => talk(stream, probe, id, queue, &flow, &shared).await,
                // Only a client that sends invalid data gets a reason reported, and not one that just goes away.
                Err(error) if error.kind() != io::ErrorKind::InvalidData => None,
                Err(error) => Some(format!("this port speaks only TLS, and its handshake has failed: {error}")),
            },
            // The cluster has dropped its handle during the handshake, which closes the connection.
            _ = queue.recv() => None,
        },
    };
    _ = shared.to_cluster.send(ClusterMessage::Ended(id, end_reason)).await;
}

/// Returns the stream with a second handle to its socket. That handle detects a hang-up while the stream is not being
/// read, even under TLS.
fn with_hang_up_probe(stream: TcpStream) -> io::Result<(TcpStream, std::net::TcpStream)> {
    let stream = stream.into_std()?;
    Ok((TcpStream::from_std(stream.try_clone()?)?, stream))
}

async fn talk(
    stream: impl AsyncRead + AsyncWrite,
    probe: std::net::TcpStream,
    id: SocketId,
    queue: UnboundedReceiver<Bytes>,
    flow: &Flow,
    shared: &SharedSocketState,
) -> Option<String> {
    let (reading, writing) = tokio::io::split(stream);
    tokio::select! {
        why = read(BufReader::new(reading), &probe, id, flow, shared) => why,
        () = write(writing, queue, flow) => None,
    }
}

/// Reads request frames until the connection ends. Returns a reason if the client announced an oversized request.
async fn read(
    mut stream: impl AsyncRead + Unpin,
    probe: &std::net::TcpStream,
    id: SocketId,
    flow: &Flow,
    shared: &SharedSocketState,
) -> Option<String> {
    let mut hint = match shared.tls {
        None => ". This port speaks Kafka's protocol without TLS: see --tls",
        Some(_) => "",
    };
    loop {
        tokio::select! {
            biased;
            // Each request in flight uses up a permit, which is added again once the request is answered.
            permit = flow.requests.acquire() => permit.ok()?.forget(),
            // No response can reach the client now. The cluster must learn that, so read the remaining requests without
            // waiting for permits.
            () = hung_up(probe) => {}
        }
        let size = stream.read_u32().await.ok()? as usize;
        let max_bytes = if shared.is_short_of_memory.load(Ordering::Relaxed) {
            SMALL_REQUEST_BYTES
        } else {
            ServeLimits::REQUEST_BYTES
        };
        if size > max_bytes {
            return Some(format!(
                "it announces a request of {size} bytes, and at most {max_bytes} are taken now{hint}"
            ));
        }
        // The hint about TLS fits only the first bytes of a connection.
        hint = "";
        // Allocate as the bytes arrive, instead of trusting the announced size.
        let mut frame = Vec::with_capacity(size.min(64 << 10));
        if (&mut stream).take(size as u64).read_to_end(&mut frame).await.ok()? < size {
            return None;
        }
        shared
            .to_cluster
            .send(ClusterMessage::Frame(id, frame.into()))
            .await
            .ok()?;
    }
}

/// Returns once the client has closed the connection, even if requests from before are not read yet.
async fn hung_up(probe: &std::net::TcpStream) {
    let Ok(stream) = probe.try_clone().and_then(TcpStream::from_std) else {
        return std::future::pending().await;
    };
    while stream
        .ready(Interest::READABLE)
        .await
        .is_ok_and(|ready| !ready.is_read_closed())
    {
        tokio::time::sleep(HANG_UP_INTERVAL).await;
    }
}

async fn write(mut stream: impl AsyncWrite + Unpin, mut queue: UnboundedReceiver<Bytes>, flow: &Flow) {
    while let Some(frame) = queue.recv().await {
        let sent = async { stream.write_all(&frame).await.and(stream.flush().await) };
        let Ok(Ok(())) = tokio::time::timeout(WRITE_TIMEOUT, sent).await else {
            return;
        };
        flow.unwritten_bytes.fetch_sub(frame.len(), Ordering::Relaxed);
        flow.requests.add_permits(1);
    }
}

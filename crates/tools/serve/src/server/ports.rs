//! One listening port per broker. It is open while the broker's process exists, and also while its machine is powered
//! off, so that clients get silence instead of a refused connection.

use super::socket::{self, SharedSocketState};
use crate::{Endpoint, Gateway, ServeError};
use partitura_engine::base::BrokerId;
use partitura_engine::setup::Limits;
use partitura_engine::sim::ProcessState;
use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::net::{TcpListener, TcpSocket};
use tokio::task::JoinHandle;

pub(super) struct Ports {
    host: IpAddr,
    advertised: Option<String>,
    first: u16,
    /// The port of each broker, in broker order.
    ports: Vec<Port>,
    shared: Arc<SharedSocketState>,
}

enum Port {
    Open(JoinHandle<()>),
    Closed,
    /// Another program took the port while it was closed.
    Taken,
}

fn listen(address: SocketAddr) -> io::Result<TcpListener> {
    let socket = if address.is_ipv4() {
        TcpSocket::new_v4()
    } else {
        TcpSocket::new_v6()
    }?;
    // A restarted broker must bind while its old connections linger. On Windows `SO_REUSEADDR` means something else.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address)?;
    socket.listen(1_024)
}

/// Raises the limit on open files. Each connection uses two file descriptors, and by default a process gets only 256 or
/// 1 024.
fn allow_all_connections() {
    #[cfg(unix)]
    {
        use nix::sys::resource::{Resource, getrlimit, setrlimit};
        let wanted = 3 * crate::ServeLimits::CONNECTIONS as nix::sys::resource::rlim_t;
        if let Ok((now, hard_limit)) = getrlimit(Resource::RLIMIT_NOFILE) {
            _ = setrlimit(Resource::RLIMIT_NOFILE, wanted.min(hard_limit).max(now), hard_limit);
        }
    }
}

impl Ports {
    /// Opens consecutive ports for `brokers` brokers, starting at `first`. If `first` is 0, looks for a free range.
    pub(super) async fn open(
        (host, advertised): (IpAddr, Option<String>),
        first: u16,
        brokers: u8,
        shared: SharedSocketState,
    ) -> Result<Self, ServeError> {
        if first > u16::MAX - u16::from(Limits::MAX_BROKERS) {
            return Err(ServeError::InvalidInput(format!(
                "--port {first} leaves no room for the ports of the other brokers"
            )));
        }
        allow_all_connections();
        let mut this = Self {
            host,
            advertised,
            first,
            ports: Vec::new(),
            shared: Arc::new(shared),
        };
        let mut tries_left = if first == 0 { 100 } else { 1 };
        loop {
            if first == 0 {
                // Pick one of 600 blocks of 20 ports, enough for all brokers, below the range of ephemeral ports.
                // Without a random number, the counter still gives each try another block.
                let block = getrandom::u32().unwrap_or(tries_left) % 600;
                this.first = 20_000 + block as u16 * 20;
            }
            let bind = |port| {
                let address = (host, port).into();
                listen(address).map_err(|source| {
                    // The error names the command-line option that the user has to change.
                    let option = match source.kind() {
                        io::ErrorKind::AddrNotAvailable => "--host",
                        _ => "--port",
                    };
                    ServeError::Bind {
                        address,
                        option,
                        source,
                    }
                })
            };
            tries_left -= 1;
            match (this.first..)
                .take(brokers.into())
                .map(bind)
                .collect::<Result<Vec<_>, _>>()
            {
                Ok(listeners) => {
                    this.ports = listeners
                        .into_iter()
                        .zip(1..)
                        .map(|(listener, n)| this.accept(listener, BrokerId(n)))
                        .collect();
                    return Ok(this);
                }
                Err(error) if tries_left == 0 => return Err(error),
                Err(_) => tokio::task::yield_now().await,
            }
        }
    }

    pub(super) async fn open_for_http(&self, host: IpAddr, port: Option<u16>) -> Result<TcpListener, ServeError> {
        let bind = |port| TcpListener::bind((host, port));
        let listener = match (bind(port.unwrap_or(self.first.saturating_add(100))).await, port) {
            (Err(_), None) => bind(0).await,
            (listener, _) => listener,
        };
        listener.map_err(|source| ServeError::Bind {
            address: (host, port.unwrap_or(0)).into(),
            option: match source.kind() {
                io::ErrorKind::AddrNotAvailable => "--http-host",
                _ => "--http-port",
            },
            source,
        })
    }

    pub(super) fn port(&self, broker: BrokerId) -> u16 {
        self.first + u16::from(broker.0) - 1
    }

    /// Returns `host:port`, with the advertised host or else an address at which this machine reaches `host`.
    pub(super) fn address(&self, host: IpAddr, port: u16) -> String {
        let own = if host.is_unspecified() {
            Ipv4Addr::LOCALHOST.into()
        } else {
            host
        };
        self.advertised.as_ref().map_or_else(
            || SocketAddr::new(own, port).to_string(),
            |host| format!("{host}:{port}"),
        )
    }

    pub(super) fn bootstrap(&self, brokers: u8) -> String {
        Vec::from_iter((1..=brokers).map(|n| self.address(self.host, self.port(BrokerId(n))))).join(",")
    }

    pub(super) fn set_short_of_memory(&self, is_short: bool) {
        self.shared.is_short_of_memory.store(is_short, Ordering::Relaxed);
    }

    /// Opens and closes ports as the brokers start and die. Returns the notices for the user.
    pub(super) async fn follow(&mut self, gateway: &mut Gateway) -> Vec<String> {
        let mut notices = Vec::new();
        self.ports
            .resize_with(gateway.world().brokers().count(), || Port::Closed);
        for (index, broker) in (0..self.ports.len()).zip((1..).map(BrokerId)) {
            let world = gateway.world();
            // A powered-off machine does not refuse connections, so its port stays open.
            let should_listen =
                world.is_alive(broker.into()) || world.process_state(broker.into()) == ProcessState::PoweredOff;
            let port = self.port(broker);
            self.ports[index] = match (std::mem::replace(&mut self.ports[index], Port::Closed), should_listen) {
                (Port::Open(task), true) => Port::Open(task),
                (Port::Open(task), false) => {
                    task.abort();
                    // The task owns the listener, so the port is closed only once it has ended.
                    _ = task.await;
                    // The simulation closes only the connections that have sent a request.
                    gateway.close_unused(broker);
                    Port::Closed
                }
                (_, false) => Port::Closed,
                (before, true) => match listen((self.host, port).into()) {
                    Ok(listener) => self.accept(listener, broker),
                    Err(error) => {
                        // Report it once, although each round tries again.
                        if matches!(before, Port::Closed) {
                            notices.push(format!("port {port} cannot be opened: {error}"));
                        }
                        Port::Taken
                    }
                },
            };
        }
        notices
    }

    /// Spawns the task that accepts the connections to `broker`. Without an advertised host, each client is given the
    /// address that it has connected to.
    fn accept(&self, listener: TcpListener, broker: BrokerId) -> Port {
        let shared = self.shared.clone();
        let advertised = self.advertised.clone();
        let first_port = self.first;
        Port::Open(tokio::spawn(async move {
            loop {
                match listener
                    .accept()
                    .await
                    .and_then(|(stream, peer)| Ok((stream.local_addr()?, stream, peer)))
                {
                    Ok((local_address, stream, peer)) => {
                        let host = advertised
                            .clone()
                            .unwrap_or_else(|| local_address.ip().to_canonical().to_string());
                        tokio::spawn(socket::serve(
                            stream,
                            peer,
                            Endpoint {
                                broker,
                                host,
                                first_port,
                            },
                            shared.clone(),
                        ));
                    }
                    // The process has no file descriptor left. The connection waits in the backlog.
                    Err(_) => tokio::time::sleep(Duration::from_millis(100)).await,
                }
            }
        }))
    }
}

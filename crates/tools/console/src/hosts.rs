//! Resolves an address to a simulated broker. The brokers are at `localhost`, but tutorials use their own host names.

use crate::data_folder::Location;
use crate::shell::pattern;
use partitura_engine::base::BrokerId;
use partitura_engine::sim::World;
use regex_lite::Regex;
use std::sync::LazyLock;

/// The port of the first broker. Further brokers use the following ports, as controllers do from [`CONTROLLER_PORT`].
pub(crate) const BROKER_PORT: u32 = 9092;
pub(crate) const CONTROLLER_PORT: u32 = 9192;

/// The middle of the note that says which broker an address was mapped to. A terminal shows each such note only once.
pub(crate) const TAKEN_FOR: &str = " is taken for broker ";

/// The result of resolving one entry of `bootstrap.servers`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Resolved<'a> {
    /// The entry is the address of this broker.
    Own(BrokerId),
    /// The entry is a foreign address, such as one from a tutorial, which is mapped to this broker.
    Mapped(BrokerId),
    /// This host does not exist.
    Unknown(&'a str),
    /// The entry has no port.
    Invalid,
}

/// Resolves one entry of `bootstrap.servers`. `first_port` is the port of the first broker or controller. Inside a
/// container, `localhost` means that container.
pub(crate) fn resolve<'a>(server: &'a str, first_port: u32, location: &Location, world: &World) -> Resolved<'a> {
    let address = server.rsplit("://").next().unwrap_or(server);
    let (host, port) = match address.rsplit_once(':').map(|(host, port)| (host, port.parse::<u16>())) {
        Some((host, Ok(port))) => (host, u32::from(port)),
        // A placeholder from a manual, such as `<host:port>`.
        _ if address.ends_with(['>', '}', ']']) || address.to_ascii_lowercase().ends_with("port") => {
            (address, first_port)
        }
        _ => return Resolved::Invalid,
    };

    // `nth` gives the broker at an index from 0, if the cluster has that many.
    let nth = |index: Option<u32>| nth_broker(index?, world);
    let is_local = matches!(host, "localhost" | "127.0.0.1" | "[::1]" | "");
    let of_container = if is_local && let Some(name) = &location.container {
        location.names.broker(name, world)
    } else {
        None
    };
    let listener = nth(port.checked_sub(first_port));
    match (listener, of_container) {
        // Inside a container, `localhost` with the first port means the broker of that container.
        (Some(listener), Some(inside)) if port == first_port && listener != inside => return Resolved::Mapped(inside),
        (Some(listener), _) if is_local => return Resolved::Own(listener),
        _ if is_made_to_fail(host) => return Resolved::Unknown(host),
        _ => {}
    }

    // Any other address is foreign, such as one from a tutorial. Guess its broker from the host name, the container or
    // the port, or else take the first that runs. Ports 9093, 19093 and 29093 are the second broker in many compose
    // files, but 9092 can be any.
    let port_index = (port % 10_000).checked_sub(BROKER_PORT).filter(|index| *index > 0);
    let by_port = if first_port == BROKER_PORT {
        nth(port_index)
    } else {
        None
    };
    let mut running = (1..=world.setup().brokers).map(BrokerId);
    let first_running = running.find(|broker| world.running_broker(*broker).is_some());
    let named = location.names.broker(host, world).or(of_container).or(by_port);
    Resolved::Mapped(named.or(first_running).unwrap_or(BrokerId(1)))
}

/// Whether `host` is obviously nonexistent, such as `nosuchhost`, which lets users try out the error for a wrong host.
fn is_made_to_fail(host: &str) -> bool {
    static NAMES: LazyLock<Regex> =
        LazyLock::new(|| pattern(r"\.invalid$|^(no-?(such|host|where)|non-?exist|does-?not-?exist|unknown)"));
    NAMES.is_match(host)
}

fn nth_broker(index: u32, world: &World) -> Option<BrokerId> {
    let index = u8::try_from(index)
        .ok()
        .filter(|index| *index < world.setup().brokers)?;
    Some(BrokerId(index + 1))
}

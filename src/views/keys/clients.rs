//! The partition that each client library picks for a key, grouped by result, and the settings that make the libraries
//! agree.

use super::explorer::{Explorer, ExplorerMsg};
use crate::components::icon::{Icon, icon_svg};
use partitura_keys::consumer_groups::{self, by_assignor};
use partitura_keys::{ClientCompatibility, about_sometimes, by_language, one_topic};
use partitura_scene::views::keys::clients::{self, ClientPartitionRow, ClientRow};
use web_sys::HtmlInputElement;
use yew::{Context, Html, InputEvent, TargetCast, html};

impl Explorer {
    /// Renders the partition, out of `n`, that each client library picks for `key`.
    pub(super) fn clients(&self, ctx: &Context<Self>, key: &[u8], n: u32) -> Html {
        let (warns, verdict) = clients::verdict(key, n);
        let find =
            |event: InputEvent| ExplorerMsg::FindClient(event.target_unchecked_into::<HtmlInputElement>().value());
        let rows = clients::table(key, n, &self.wanted_client);
        // While the user searches for a client, the matching rows are expanded.
        let is_open = !self.wanted_client.trim().is_empty();
        html! {
            <section class="keys-clients" aria-label="The same key in every client" data-testid="keys-clients">
                <h2 class="keys-title">{ "The same key in every client" }</h2>
                <p class={if warns { "keys-verdict warns" } else { "keys-verdict" }} data-testid="keys-verdict">
                    if warns { { icon_svg(Icon::Alert) } }
                    <span>{ verdict }</span>
                </p>
                // A sentence on how much of the load two libraries would put on different partitions.
                if let Some(apart) = &self.apart { <p class="keys-said">{ apart }</p> }
                <details class="keys-agree" data-testid="keys-all-clients">
                    <summary>{ icon_svg(Icon::Chevron) }{ "The partition in each client" }</summary>
                    <input
                        class="field"
                        type="search"
                        autocomplete="off"
                        autocorrect="off"
                        autocapitalize="off"
                        spellcheck="false"
                        aria-label="Find a client"
                        placeholder="Find yours: python, sarama, …"
                        data-testid="keys-find-client"
                        value={self.wanted_client.clone()}
                        oninput={ctx.link().callback(find)}
                    />
                    if rows.is_empty() { <p class="empty">{ "No client found." }</p> }
                    <div data-testid="keys-places">{ for rows.iter().map(|row| partition_row(row, is_open)) }</div>
                </details>
                { one_topic_part(n) }
                { one_group_part() }
            </section>
        }
    }
}

/// Renders a partition, and in an expandable list the client libraries that put the key there. The row stands out if
/// Java's client chooses another partition.
fn partition_row(row: &ClientPartitionRow, is_open: bool) -> Html {
    let class = if row.is_javas {
        "keys-placement"
    } else {
        "keys-placement other"
    };
    html! {
        <details key={row.partition.clone()} {class} open={is_open}>
            <summary>
                { icon_svg(Icon::Chevron) }
                <b class="mono" translate="no">{ &row.partition }</b>
                <span>
                    { &row.client_names }
                    if row.is_javas { <small>{ "where Java’s client puts it" }</small> }
                </span>
            </summary>
            <ul>{ for row.clients.iter().map(client) }</ul>
        </details>
    }
}

fn client(row: &ClientRow) -> Html {
    html! {
        <li>
            <b>{ row.name }</b>{ " " }{ &row.version }
            if row.is_default { <i>{ "default" }</i> }
            <code translate="no">{ row.setting }</code>
            <small>{ &row.how }</small>
        </li>
    }
}

/// Renders the client libraries that agree on partitioning for `n` partitions, and the settings that make the others
/// agree with Java.
fn one_topic_part(n: u32) -> Html {
    let ClientCompatibility {
        compatible_groups,
        remedies,
        sometimes,
        ..
    } = one_topic(n);
    let remedy = |setting: Option<&'static str>| match setting {
        Some(setting) => html! { <code translate="no">{ setting }</code> },
        None => html! { "no setting: choose the partition yourself" },
    };
    html! {
        <details class="keys-agree" data-testid="keys-one-topic">
            <summary>{ icon_svg(Icon::Chevron) }{ "Clients that can write to one topic" }</summary>
            <p>{ format!("By default, with {n} partitions, the clients in one line agree about every key:") }</p>
            <dl>{ for compatible_groups.iter().map(|group| html! {
                <><dt>{ group.hash.name() }</dt><dd>{ by_language(&group.clients) }</dd></>
            }) }</dl>
            if !remedies.is_empty() { <p>{ "To agree with Java’s client, set:" }</p> }
            <dl>{ for remedies.iter().map(|remedied| html! {
                <><dt>{ remedy(remedied.setting) }</dt><dd>{ by_language(&remedied.clients) }</dd></>
            }) }</dl>
            // These clients agree with Java's only for some numbers of partitions.
            { for sometimes.iter().map(|(agreement, clients)| html! {
                <p>{ about_sometimes(*agreement, clients, n) }</p>
            }) }
        </details>
    }
}

/// Renders the client libraries that can be members of the same consumer group.
fn one_group_part() -> Html {
    // Each client with the error that it reports when a group refuses it, if that was measured.
    let refused = consumer_groups::MEMBERS
        .iter()
        .filter_map(|member| Some((member.name, member.refused?)));
    html! {
        <details class="keys-agree" data-testid="keys-one-group">
            <summary>{ icon_svg(Icon::Chevron) }{ "Clients that can share a group" }</summary>
            <p>{ consumer_groups::ABOUT_REFUSAL }</p>
            <dl>{ for by_assignor().into_iter().map(|(assignor, members)| {
                let names: Vec<&str> = members.iter().map(|member| member.name).collect();
                html! { <><dt><code translate="no">{ assignor }</code></dt><dd>{ names.join(", ") }</dd></> }
            }) }</dl>
            <p>{ consumer_groups::ABOUT_NEW_PROTOCOL }</p>
            <p>{ "What a refused client reports:" }</p>
            <dl>{ for refused.map(|(name, error)| html! { <><dt>{ name }</dt><dd>{ error }</dd></> }) }</dl>
        </details>
    }
}

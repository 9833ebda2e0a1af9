//! The path of a key to its partition.

use super::explorer::{Explorer, ExplorerMsg};
use super::own_keys::encoding_names;
use crate::components::data_table::{DataTable, TableCell, TableRow};
use crate::components::icon::{Icon, icon_svg};
use partitura_engine::base::KeyEncoding;
use partitura_engine::base::murmur2::{murmur2, to_positive};
use partitura_format::{counted, grouped, signed};
use partitura_keys::{about_schema_id, decode_key, schema_id};
use partitura_scene::views::keys::steps::{self, byte_glyphs, glyphs, word};
use std::borrow::Cow;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{Context, Event, Html, InputEvent, TargetCast, html};

/// The maximum number of characters or bytes of a key that are shown.
const SHOWN: usize = 48;

impl Explorer {
    /// Returns the bytes of the typed key, or why the text is not valid in the chosen encoding.
    pub(super) fn bytes(&self) -> Result<Cow<'_, [u8]>, String> {
        decode_key(self.encoding, &self.key)
    }

    /// Renders the left panel of the view, which traces one key to its partition.
    pub(super) fn key_panel(&self, ctx: &Context<Self>) -> Html {
        let n = self.partition_count(ctx.props());
        let typed = |event: InputEvent| ExplorerMsg::Key(event.target_unchecked_into::<HtmlInputElement>().value());
        html! {
            <section class="panel left keys-one" aria-label="One key">
                <div class="panel-body">
                    <p class="eyebrow">{ "Partition of a key" }</p>
                    <label class="keys-label">
                        { "Key" }
                        <input
                            class="field mono"
                            type="text"
                            autocomplete="off"
                            autocorrect="off"
                            spellcheck="false"
                            autocapitalize="off"
                            data-testid="keys-key"
                            placeholder="the empty key"
                            value={self.key.clone()}
                            oninput={ctx.link().callback(typed)}
                        />
                    </label>
                    { self.written_as(ctx) }
                    { match self.bytes() {
                        Ok(key) => html! {
                            <>
                                { self.hash_steps(&key, n) }
                                <details class="keys-steps">
                                    <summary data-testid="keys-steps">
                                        { icon_svg(Icon::Chevron) }{ "Step by step" }
                                    </summary>
                                    { table_of_steps(&key, n) }
                                </details>
                                { self.clients(ctx, &key, n) }
                            </>
                        },
                        Err(problem) => html! {
                            <p class="keys-verdict warns" role="alert" data-testid="keys-no-key">{ problem }</p>
                        },
                    } }
                </div>
            </section>
        }
    }

    /// Renders the drop-down list for the encoding of the typed key.
    fn written_as(&self, ctx: &Context<Self>) -> Html {
        let chosen = ctx.link().callback(|event: Event| {
            let name = event.target_unchecked_into::<HtmlSelectElement>().value();
            ExplorerMsg::WrittenAs(KeyEncoding::named(&name).unwrap_or_default())
        });
        html! {
            <label class="keys-label keys-as">
                { "Type" }
                <select class="field" data-testid="keys-as" onchange={chosen}>
                    { for KeyEncoding::ALL.map(|encoding| html! {
                        <option value={encoding.name()} selected={encoding == self.encoding}>
                            // The first name is the one for a single key.
                            { encoding_names(encoding)[0] }
                        </option>
                    }) }
                </select>
            </label>
        }
    }

    /// Renders the steps from a key to its partition: the bytes, `murmur2`, `toPositive`, and modulo `n`.
    fn hash_steps(&self, key: &[u8], n: u32) -> Html {
        let hash = murmur2(key);
        let positive = to_positive(hash);
        let is_text = self.encoding == KeyEncoding::Text;
        // The first characters or bytes of the key, each with its hex code, and how many the key has in all.
        let (shown, all) = if is_text {
            (glyphs(&self.key, SHOWN), self.key.chars().count())
        } else {
            (byte_glyphs(key, SHOWN), key.len())
        };
        let more = all.saturating_sub(SHOWN);
        let glyph = |glyph: steps::Glyph| {
            let class = if glyph.hex.len() > 1 { "wide" } else { "" };
            html! { <li {class}><b>{ glyph.shown }</b><span class="mono" translate="no">{ glyph.hex.join(" ") }</span></li> }
        };
        // Only a key given as raw bytes can start with a Schema Registry id.
        let is_raw = matches!(self.encoding, KeyEncoding::Hex | KeyEncoding::Base64);
        let schema = if is_raw { schema_id(key) } else { None };
        html! {
            <ol class="keys-way" aria-label="From the key to its partition">
                <li>
                    <p class="keys-what">
                        { counted(key.len() as u64, "byte") }
                        <small>{ if is_text { "the key in UTF-8" } else { "the key" } }</small>
                    </p>
                    if key.is_empty() {
                        <p class="empty">
                            { "Even an empty key is a key, and has its partition. " }
                            { "Only a record without a key has none." }
                        </p>
                    }
                    <ol class="keys-bytes" data-testid="keys-bytes" aria-label="Bytes">
                        { for shown.into_iter().map(glyph) }
                        if more > 0 { <li class="keys-more">{ format!("+{more}") }</li> }
                    </ol>
                    if let Some(id) = schema {
                        <p class="keys-said" data-testid="keys-schema">{ about_schema_id(id) }</p>
                    }
                </li>
                <li>
                    <p class="keys-what">{ "murmur2" }<small>{ "seed 0x9747b28c" }</small></p>
                    <p class="mono keys-value" translate="no">
                        <span data-testid="keys-hash" data-value={hash.to_string()}>{ signed(hash) }</span>
                        <small>{ word(hash.cast_unsigned()) }</small>
                    </p>
                </li>
                <li>
                    <p class="keys-what">
                        { "toPositive" }
                        <small>{ if hash < 0 { "without the sign bit" } else { "already positive" } }</small>
                    </p>
                    <p class="mono keys-value" translate="no">
                        <span>{ grouped(u64::from(positive)) }</span><small>{ word(positive) }</small>
                    </p>
                </li>
                <li class="keys-end" aria-live="polite">
                    <p class="keys-what">{ format!("mod {n}") }<small>{ "the partition" }</small></p>
                    <p class="keys-value"><b data-testid="keys-partition">{ format!("P{}", positive % n) }</b></p>
                </li>
            </ol>
        }
    }
}

fn table_of_steps(key: &[u8], n: u32) -> Html {
    let mut rows = Vec::new();
    for step in steps::lines(key, n) {
        if let Some(title) = step.title {
            rows.push(TableRow::new([TableCell::heading(title).span(2)]));
        }
        rows.push(TableRow::new([
            TableCell::new(step.operation),
            TableCell::new(step.value).class("mono"),
        ]));
    }
    html! { <DataTable class="keys-table" {rows} /> }
}

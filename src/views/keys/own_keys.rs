//! The panel for the user's own data: its import, its layout options, and its errors.

use super::explorer::{Explorer, ExplorerMsg, ImportedData};
use super::feed::{LayoutChoice, RowSource};
use super::import_check::{alert, import_check};
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow};
use crate::components::icon::{Icon, icon_svg};
use partitura_engine::base::KeyEncoding;
use partitura_format::{bytes_down, counted, grouped, shortened};
use partitura_keys::{ALL_TOPICS, ClientHash, Field, FieldGuess, Format, Layout, Pattern};
use partitura_scene::views::keys::use_own;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, Event, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::{Context, Html, InputEvent, TargetCast, html};

/// The longest pasted text that is put into the field, in bytes. A longer one would make it slow.
const LONG: usize = 100_000;

impl Explorer {
    /// Renders the controls that import the user's own keys, and a summary of what was read. An import that was refused
    /// as a misreading gets only the controls that can correct it.
    pub(super) fn own_part(&self, ctx: &Context<Self>) -> Html {
        html! {
            <div class="keys-source">
                { self.source_input(ctx) }
                if self.reading.is_some() { { self.progress(ctx) } }
                if let Some(problem) = &self.problem { { alert("keys-problem", problem.into()) } }
                if let Some(own) = &self.own {
                    { import_check(ctx, own, self.guess.as_ref()) }
                    { self.layout(ctx, own) }
                    if own.refusal.is_none() {
                        { self.assumption(ctx, own) }
                        { summary(own) }
                        { self.workload(ctx, own) }
                    }
                }
            </div>
        }
    }

    /// Renders the field for pasted text and the file picker. A file, or a text too long for the field, is shown by its
    /// name instead.
    fn source_input(&self, ctx: &Context<Self>) -> Html {
        let (name, text) = match &self.origin {
            Some((RowSource::Text(text), _)) if text.len() <= LONG => (None, &**text),
            Some((_, name)) => (Some(name.clone()), ""),
            None => (None, ""),
        };
        let on_file = ctx.link().batch_callback(|event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let file = input.files().and_then(|files| files.get(0));
            // So that the same file can be chosen again after a change.
            input.set_value("");
            file.map(ExplorerMsg::File)
        });
        html! {
            <>
                if let Some(name) = name {
                    <p class="keys-file">
                        <strong data-testid="keys-file-name">{ shortened(&name, 40) }</strong>
                        { button("ghost square", "keys-clear").label("Remove the data").title("Remove the data")
                            .on(ctx.link().callback(|_| ExplorerMsg::Clear)).icon(Icon::Close) }
                    </p>
                } else {
                    { pasting(ctx, text) }
                }
                <p class="keys-open">
                    <label class="quiet">
                        { "Open a file…" }
                        <input
                            type="file"
                            class="visually-hidden"
                            data-testid="keys-file"
                            onchange={on_file}
                        />
                    </label>
                    <span>{ "or drop one here" }</span>
                </p>
                <p class="keys-private">{ "Your data never leaves this page." }</p>
            </>
        }
    }

    fn progress(&self, ctx: &Context<Self>) -> Html {
        let (done, whole, rows) = self.progress;
        html! {
            <div class="keys-progress" role="status">
                <progress max={whole.max(1).to_string()} value={done.to_string()} aria-label="Progress"></progress>
                <p>
                    <span class="mono" translate="no">
                        { format!("{} of {}, {}", bytes_down(done), bytes_down(whole), counted(rows, "row")) }
                    </span>
                    { button("quiet", "").on(ctx.link().callback(|_| ExplorerMsg::Stop)).text("Stop") }
                </p>
            </div>
        }
    }

    /// Renders the controls that say how the file is read: its format, its fields, and the type of its keys.
    fn layout(&self, ctx: &Context<Self>, own: &ImportedData) -> Html {
        let layout = &own.layout;
        let fields: &[FieldGuess] = self.guess.as_ref().map_or(&[], |guess| &guess.fields);
        let format = format_index(&layout.format);
        let on_format = ctx.link().callback(|event: Event| {
            let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            let chosen = FORMATS.get(index.max(0) as usize).map(|(format, _)| format.clone());
            // The entry after those of `FORMATS` is a pattern, which starts as the key, a tab and the value.
            let by_pattern = || Pattern::parse("%k\\t%s").map_or(Format::List, Format::Pattern);
            ExplorerMsg::Read(LayoutChoice::As(chosen.unwrap_or_else(by_pattern)))
        });
        let on_pattern = ctx.link().callback(|event: Event| {
            match Pattern::parse(&event.target_unchecked_into::<HtmlInputElement>().value()) {
                Ok(pattern) => ExplorerMsg::Read(LayoutChoice::As(Format::Pattern(pattern))),
                Err(problem) => ExplorerMsg::Problem(format!("Wrong pattern: {problem}.")),
            }
        });
        let current_layout = layout.clone();
        let on_encoding = ctx.link().callback(move |event: Event| {
            let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            let encoding = KeyEncoding::ALL.get(index.max(0) as usize).copied().unwrap_or_default();
            let mut layout = current_layout.clone();
            layout.key_form.encoding = encoding;
            ExplorerMsg::Read(LayoutChoice::By(Box::new(layout)))
        });
        // Returns the handler of a list of fields. It stores the chosen field with `set`, and reads the data again.
        let on_field = |set: fn(&mut Layout, Option<Field>)| {
            let layout = layout.clone();
            let fields = fields.to_vec();
            ctx.link().callback(move |event: Event| {
                let value = event.target_unchecked_into::<HtmlSelectElement>().value();
                let field = value.parse::<usize>().ok().and_then(|index| fields.get(index));
                let mut layout = layout.clone();
                set(&mut layout, field.map(|field| field.field.clone()));
                // The field that was guessed to be the value may just have become the key. There is no value field
                // then.
                layout.value.take_if(|value| *value == layout.key);
                ExplorerMsg::Read(LayoutChoice::Fields(Box::new(layout)))
            })
        };
        let current_format = layout.format.clone();
        let has_header = layout.has_header;
        let on_header = ctx
            .link()
            .callback(move |_: Event| ExplorerMsg::Read(LayoutChoice::Header(current_format.clone(), !has_header)));
        // A drop-down list of the fields. An optional one also offers "none". `set` stores the choice in a layout.
        let picker = |label: &'static str, id: &'static str, chosen: Option<&Field>, is_optional: bool, set| {
            html! { <label>{ label }{ select(id, fields, chosen, is_optional, on_field(set)) }</label> }
        };
        html! {
            <div class="keys-layout" data-testid="keys-layout">
                if own.topics.len() > 1 { { topic_choice(ctx, own) } }
                <label>
                    { "Format" }
                    <select class="field" data-testid="keys-format" onchange={on_format}>
                        { for format_names().enumerate().map(|(index, name)| html! {
                            <option selected={index == format}>{ name }</option>
                        }) }
                    </select>
                </label>
                if let Format::Pattern(pattern) = &layout.format {
                    <label>
                        { "Pattern" }
                        <input
                            class="field mono"
                            type="text"
                            autocorrect="off"
                            spellcheck="false"
                            autocapitalize="off"
                            autocomplete="off"
                            title="As in kcat -f: %k key, %s value, %p partition, %o offset, %T time"
                            data-testid="keys-pattern"
                            value={pattern.to_string()}
                            onchange={on_pattern}
                        />
                    </label>
                }
                if layout.format != Format::List {
                    // The key is required. The weight and the time are optional.
                    { picker("Key", "keys-column", Some(&layout.key), false, |layout, field| {
                        if let Some(field) = field { layout.key = field }
                    }) }
                    { picker("Weight", "keys-weight", layout.weight.as_ref(), true, |layout, field| {
                        layout.weight = field;
                    }) }
                    { picker("Time", "keys-time", layout.timestamp.as_ref(), true, |layout, field| {
                        layout.timestamp = field;
                    }) }
                }
                <label>
                    { "Type of the keys" }
                    <select class="field" data-testid="keys-encoding" onchange={on_encoding}>
                        { for KeyEncoding::ALL.into_iter().map(|encoding| html! {
                            <option selected={encoding == layout.key_form.encoding}>
                                // The second name is the one for many keys.
                                { encoding_names(encoding)[1] }
                            </option>
                        }) }
                    </select>
                </label>
                { self.partitioner_choice(ctx, own) }
                if !layout.format.is_json() {
                    <label class="keys-check">
                        <input
                            type="checkbox"
                            checked={layout.has_header}
                            onchange={on_header}
                            data-testid="keys-header"
                        />
                        { "First row: names" }
                    </label>
                }
            </div>
        }
    }

    /// Renders the drop-down list that chooses the partitioner for the imported keys.
    fn partitioner_choice(&self, ctx: &Context<Self>, own: &ImportedData) -> Html {
        let on_change = ctx.link().callback(|event: Event| {
            let name = event.target_unchecked_into::<HtmlSelectElement>().value();
            ExplorerMsg::Partitioner(ClientHash::ALL.into_iter().find(|hash| hash.name() == name))
        });
        // The first entry infers the partitioner, which needs a file that has the partitions of its keys.
        let automatic = if own.import.key_partitions.is_empty() {
            "not known: Java’s"
        } else {
            "as in the file"
        };
        html! {
            <label>
                { "Partitioner" }
                <select class="field" data-testid="keys-partitioner" onchange={on_change}>
                    <option selected={self.partitioner.is_none()}>{ automatic }</option>
                    { for ClientHash::ALL.into_iter().map(|hash| html! {
                        <option selected={self.partitioner == Some(hash)}>{ hash.name() }</option>
                    }) }
                </select>
            </label>
        }
    }

    /// Renders what was assumed about the file's layout, with a button that switches to the alternative.
    fn assumption(&self, ctx: &Context<Self>, own: &ImportedData) -> Html {
        let Some(assumption) = self
            .guess
            .as_ref()
            .and_then(|guess| use_own::assumption(guess, &own.layout))
        else {
            return Html::default();
        };
        let layout = assumption.layout;
        let other = ctx
            .link()
            .callback(move |_| ExplorerMsg::Read(LayoutChoice::By(Box::new(layout.clone()))));
        html! {
            <p class="keys-said" data-testid="keys-assumed">
                { assumption.text }{ " " }
                { button("quiet", "keys-otherwise").on(other).text(assumption.button) }
            </p>
        }
    }

    fn workload(&self, ctx: &Context<Self>, own: &ImportedData) -> Html {
        if own.import.keys.is_empty() {
            return Html::default();
        }
        html! {
            <div class="keys-use">
                { button("strong", "keys-use").on(ctx.link().callback(|_| ExplorerMsg::Use))
                    .html(html! { <>{ icon_svg(Icon::Replay) }{ "Use these keys in the run" }</> }) }
                <ul>{ for own.effects.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
            </div>
        }
    }
}

/// Renders the drop-down list that chooses which topic of the imported data is read.
fn topic_choice(ctx: &Context<Explorer>, own: &ImportedData) -> Html {
    let layout = own.layout.clone();
    let on_change = ctx.link().callback(move |event: Event| {
        let mut layout = layout.clone();
        layout.chosen_topic = Some(event.target_unchecked_into::<HtmlSelectElement>().value());
        ExplorerMsg::Read(LayoutChoice::Topic(Box::new(layout)))
    });
    let chosen = own.layout.chosen_topic.as_deref();
    html! {
        <label>
            { "Topic" }
            <select class="field" data-testid="keys-topic" onchange={on_change}>
                <option disabled=true selected={chosen.is_none()}>{ "choose one" }</option>
                { for own.topics.iter().map(|topic| html! {
                    <option selected={chosen == Some(topic.as_str())}>{ topic.clone() }</option>
                }) }
                <option value={ALL_TOPICS} selected={chosen == Some(ALL_TOPICS)}>{ "all together" }</option>
            </select>
        </label>
    }
}

/// Renders the text area into which the user pastes or types keys.
fn pasting(ctx: &Context<Explorer>, text: &str) -> Html {
    let on_input = |event: InputEvent| ExplorerMsg::Text(event.target_unchecked_into::<HtmlTextAreaElement>().value());
    let on_paste = ctx.link().batch_callback(|event: Event| {
        let event = event.dyn_into::<ClipboardEvent>().ok()?;
        let text = event.clipboard_data()?.get_data("text/plain").ok()?;
        // The browser inserts a short text, which then arrives as input. A long one would make the field slow.
        if text.len() <= LONG {
            return None;
        }
        event.prevent_default();
        Some(ExplorerMsg::Text(text))
    });
    html! {
        <label class="keys-label">
            { "Paste the output of a tool, CSV, JSON, or one key per line" }
            <textarea
                class="field mono"
                rows="5"
                autocorrect="off"
                spellcheck="false"
                autocapitalize="off"
                data-testid="keys-paste"
                placeholder={"ad-1\nad-2\nad-1"}
                value={text.to_owned()}
                oninput={ctx.link().callback(on_input)}
                onpaste={on_paste}
            />
        </label>
    }
}

/// Renders what an import has read, which clients wrote it, and the rows that could not be parsed.
fn summary(own: &ImportedData) -> Html {
    let bad = &own.import.bad;
    let rows = bad.shown().iter().map(|row| {
        let line = TableCell::new(format!("line {}", grouped(row.line))).class("mono");
        TableRow::new([
            line,
            TableCell::new(html! { <code translate="no">{ &row.excerpt }</code> }),
        ])
    });
    html! {
        <>
            <p class="keys-said" data-testid="keys-summary">{ use_own::summary(&own.import) }{ "." }</p>
            if let Some(other_lines) = own.import.other_lines() { <p class="keys-said">{ other_lines }</p> }
            // Sentences about which clients wrote the data.
            { for own.writers.iter().map(|line| html! {
                <p class="keys-said" data-testid="keys-writers">{ line }</p>
            }) }
            if bad.total() > 0 {
                <details class="keys-bad" data-testid="keys-bad">
                    <summary>
                        { icon_svg(Icon::Chevron) }
                        { counted(bad.total(), "bad row") }{ ", not counted" }
                    </summary>
                    <ul>
                        { for bad.kinds().map(|(kind, count)| html! {
                            <li>{ grouped(count) }{ " × " }{ kind.reason() }</li>
                        }) }
                    </ul>
                    <DataTable class="keys-table" rows={rows.collect::<Vec<_>>()} />
                </details>
            }
        </>
    }
}

const FORMATS: [(Format, &str); 7] = [
    (Format::List, "one key per line"),
    (Format::Delimited(b','), "CSV, with commas"),
    (Format::Delimited(b';'), "CSV, with semicolons"),
    (Format::Delimited(b'\t'), "TSV, with tabs"),
    (Format::Delimited(b'|'), "with bars: a|b"),
    (Format::JsonLines, "JSON, one object per line"),
    (Format::Json(0), "JSON on several lines"),
];
/// The label of the last entry in the list of formats, which stands for a pattern.
const OF_A_TOOL: &str = "output of a tool";

fn format_names() -> impl Iterator<Item = &'static str> {
    FORMATS.iter().map(|(_, name)| *name).chain([OF_A_TOOL])
}

/// Returns the position of `format` in the drop-down list of formats.
fn format_index(format: &Format) -> usize {
    // All JSON formats of several lines share one entry.
    let is_same = |known: &Format| match (known, format) {
        (Format::Json(_), Format::Json(_)) => true,
        _ => known == format,
    };
    // A pattern is the entry after those of `FORMATS`. An unlisted separator is shown as entry 1, the comma.
    let otherwise = if matches!(format, Format::Pattern(_)) {
        FORMATS.len()
    } else {
        1
    };
    FORMATS
        .iter()
        .position(|(known, _)| is_same(known))
        .unwrap_or(otherwise)
}

/// Returns two labels for an encoding: one for a single key, and one for the keys of a file.
pub(super) fn encoding_names(encoding: KeyEncoding) -> [&'static str; 2] {
    match encoding {
        KeyEncoding::Text => ["text"; 2],
        KeyEncoding::Hex => ["bytes in hexadecimal"; 2],
        KeyEncoding::Base64 => ["bytes in Base64"; 2],
        KeyEncoding::Int => ["a number in 4 bytes", "int: numbers of 4 bytes"],
        KeyEncoding::Long => ["a number in 8 bytes", "long: numbers of 8 bytes"],
        KeyEncoding::Uuid => ["a UUID in 16 bytes (Java writes text)", "UUIDs of 16 bytes"],
        KeyEncoding::Escaped => ["bytes with escapes: \\x00"; 2],
    }
}

/// Renders a drop-down list of the detected `fields`. If `chosen` is not among them, it gets an entry of its own.
fn select(
    id: &'static str,
    fields: &[FieldGuess],
    chosen: Option<&Field>,
    is_optional: bool,
    on: yew::Callback<Event>,
) -> Html {
    let is_known = fields.iter().any(|field| Some(&field.field) == chosen);
    let option = |(index, field): (usize, &FieldGuess)| {
        let mut text = shortened(&field.name, 24);
        if let Some(sample) = field.samples.first() {
            text.push_str(": ");
            text.push_str(&shortened(sample, 20));
        }
        html! { <option value={index.to_string()} selected={Some(&field.field) == chosen}>{ text }</option> }
    };
    html! {
        <select class="field" data-testid={id} onchange={on}>
            if is_optional { <option value="" selected={chosen.is_none()}>{ "none" }</option> }
            if !is_known && let Some(Field::Column(column)) = chosen {
                <option value="" selected=true>{ format!("column {}", column + 1) }</option>
            }
            if !is_known && let Some(Field::Path(path)) = chosen {
                <option value="" selected=true>{ path.clone() }</option>
            }
            { for fields.iter().enumerate().map(option) }
        </select>
    }
}

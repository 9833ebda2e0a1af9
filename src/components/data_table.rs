//! A table. It gives each heading the scope that screen readers need.

use partitura_format::grouped;
use yew::{AttrValue, Classes, Html, Properties, classes, html};

/// A builder for a table cell. Attributes that are not set are left out.
#[derive(Clone, PartialEq, Default)]
#[must_use]
pub struct TableCell {
    content: Html,
    is_heading: bool,
    class: Classes,
    title: Option<AttrValue>,
    label: Option<AttrValue>,
    test_id: Option<AttrValue>,
    exact: Option<u64>,
    span: Option<usize>,
}

impl TableCell {
    pub fn new(content: impl Into<Html>) -> Self {
        Self {
            content: content.into(),
            ..Self::default()
        }
    }

    /// Creates a heading cell, which labels a column in the table head or a row in the body. With a [span](Self::span),
    /// it labels the rows below it.
    pub fn heading(content: impl Into<Html>) -> Self {
        Self {
            is_heading: true,
            ..Self::new(content)
        }
    }

    /// Creates a cell that shows a number with thousands separators, in the fixed-width font.
    pub fn count(count: u64) -> Self {
        Self::new(grouped(count)).class("mono").exact(Some(count))
    }

    /// Adds CSS classes to the cell.
    pub fn class(mut self, class: impl Into<Classes>) -> Self {
        self.class.push(class);
        self
    }

    pub fn title(mut self, title: impl Into<AttrValue>) -> Self {
        self.title = Some(title.into());
        self
    }

    /// Sets `aria-label`, for a cell whose name for screen readers differs from its text.
    pub fn label(mut self, label: impl Into<AttrValue>) -> Self {
        self.label = Some(label.into());
        self
    }

    pub fn test_id(mut self, id: impl Into<AttrValue>) -> Self {
        self.test_id = Some(id.into());
        self
    }

    /// Sets the exact number that the text stands for. Tests read it from `data-value`.
    pub fn exact(mut self, value: Option<u64>) -> Self {
        self.exact = value;
        self
    }

    /// Sets the number of columns that the cell spans.
    pub fn span(mut self, columns: usize) -> Self {
        self.span = Some(columns);
        self
    }

    /// Renders the cell. `scope` says what a heading applies to, `row` or `col`, unless it spans several columns.
    fn view(&self, scope: &'static str) -> Html {
        let scope = if self.span.is_some() { "colgroup" } else { scope };
        html! {
            <@{if self.is_heading { "th" } else { "td" }}
                scope={self.is_heading.then_some(scope)}
                colspan={self.span.map(|span| span.to_string())}
                class={self.class.clone()}
                title={self.title.clone()}
                aria-label={self.label.clone()}
                data-testid={self.test_id.clone()}
                data-value={self.exact.map(|value| value.to_string())}
            >
                { self.content.clone() }
            </@>
        }
    }
}

/// A row of a table's body.
#[derive(Clone, PartialEq, Default)]
#[must_use]
pub struct TableRow {
    cells: Vec<TableCell>,
    class: Classes,
    test_id: Option<AttrValue>,
}

impl TableRow {
    pub fn new(cells: impl IntoIterator<Item = TableCell>) -> Self {
        Self {
            cells: cells.into_iter().collect(),
            ..Self::default()
        }
    }

    /// Adds CSS classes to the row.
    pub fn class(mut self, class: impl Into<Classes>) -> Self {
        self.class.push(class);
        self
    }

    pub fn test_id(mut self, id: impl Into<AttrValue>) -> Self {
        self.test_id = Some(id.into());
        self
    }
}

/// Creates a heading cell for each name.
pub fn headings(names: impl IntoIterator<Item = &'static str>) -> Vec<TableCell> {
    names.into_iter().map(TableCell::heading).collect()
}

#[derive(PartialEq, Properties)]
pub struct DataTableProps {
    /// The column headings. Empty for a table without a header row.
    #[prop_or_default]
    pub head: Vec<TableCell>,
    /// Whether the header row is visually hidden, and left for screen readers only.
    #[prop_or_default]
    pub hides_head: bool,
    pub rows: Vec<TableRow>,
    /// Whether the table has a line above each row, with names on the left and numbers on the right.
    #[prop_or_default]
    pub ruled: bool,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub test_id: Option<AttrValue>,
}

/// Renders a table. With `hides_head`, only screen readers get the column headings.
#[partitura_component::component]
pub fn DataTable(props: &DataTableProps) -> Html {
    let row = |row: &TableRow| {
        html! {
            <tr class={row.class.clone()} data-testid={row.test_id.clone()}>
                { for row.cells.iter().map(|cell| cell.view("row")) }
            </tr>
        }
    };
    let class = classes!(
        "data-table",
        props.ruled.then_some("data-table-ruled"),
        props.class.clone()
    );
    html! {
        <table {class} data-testid={props.test_id.clone()}>
            if !props.head.is_empty() {
                <thead class={props.hides_head.then_some("visually-hidden")}>
                    <tr>{ for props.head.iter().map(|cell| cell.view("col")) }</tr>
                </thead>
            }
            <tbody>{ for props.rows.iter().map(row) }</tbody>
        </table>
    }
}

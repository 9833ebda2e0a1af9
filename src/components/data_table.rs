//! A table. It gives each heading the scope that screen readers need.

use partitura_format::grouped;
use yew::{AttrValue, Classes, Html, Properties, classes, html};

/// A cell in the making. Attributes that are not set are left out.
#[derive(Clone, PartialEq, Default)]
#[must_use]
pub struct TableCell {
    content: Html,
    is_heading: bool,
    class: Classes,
    title: Option<AttrValue>,
    label: Option<AttrValue>,
    column_name: Option<AttrValue>,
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

    /// Names its column in the head, and its row in the body. With a [span](Self::span), it names the rows below it.
    pub fn heading(content: impl Into<Html>) -> Self {
        Self {
            is_heading: true,
            ..Self::new(content)
        }
    }

    /// A number, grouped by thousands, in the fixed-width font.
    pub fn count(count: u64) -> Self {
        Self::new(grouped(count)).class("mono").exact(Some(count))
    }

    /// Adds to its classes.
    pub fn class(mut self, class: impl Into<Classes>) -> Self {
        self.class.push(class);
        self
    }

    pub fn title(mut self, title: impl Into<AttrValue>) -> Self {
        self.title = Some(title.into());
        self
    }

    /// The name for screen readers, if it is not the text.
    pub fn label(mut self, label: impl Into<AttrValue>) -> Self {
        self.label = Some(label.into());
        self
    }

    /// Sets `data-column`, for styles that hide the head and repeat the name in each cell.
    pub fn column_name(mut self, name: impl Into<AttrValue>) -> Self {
        self.column_name = Some(name.into());
        self
    }

    pub fn test_id(mut self, id: impl Into<AttrValue>) -> Self {
        self.test_id = Some(id.into());
        self
    }

    /// The number behind the text. Tests read it from `data-value`.
    pub fn exact(mut self, value: Option<u64>) -> Self {
        self.exact = value;
        self
    }

    /// The number of columns that it covers.
    pub fn span(mut self, columns: usize) -> Self {
        self.span = Some(columns);
        self
    }

    fn view(&self, scope: &'static str) -> Html {
        let scope = if self.span.is_some() { "colgroup" } else { scope };
        html! {
            <@{if self.is_heading { "th" } else { "td" }}
                scope={self.is_heading.then_some(scope)}
                colspan={self.span.map(|span| span.to_string())}
                class={self.class.clone()}
                title={self.title.clone()}
                aria-label={self.label.clone()}
                data-column={self.column_name.clone()}
                data-testid={self.test_id.clone()}
                data-value={self.exact.map(|value| value.to_string())}
            >
                { self.content.clone() }
            </@>
        }
    }
}

/// A row of the body.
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

    /// Adds to its classes.
    pub fn class(mut self, class: impl Into<Classes>) -> Self {
        self.class.push(class);
        self
    }

    pub fn test_id(mut self, id: impl Into<AttrValue>) -> Self {
        self.test_id = Some(id.into());
        self
    }
}

/// A head of plain names.
pub fn headings(names: impl IntoIterator<Item = &'static str>) -> Vec<TableCell> {
    names.into_iter().map(TableCell::heading).collect()
}

#[derive(PartialEq, Properties)]
pub struct DataTableProps {
    /// Empty for a table without a head.
    #[prop_or_default]
    pub head: Vec<TableCell>,
    /// Only screen readers get the head.
    #[prop_or_default]
    pub hides_head: bool,
    pub rows: Vec<TableRow>,
    /// Names on the left, numbers on the right, and a line above each row.
    #[prop_or_default]
    pub ruled: bool,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub test_id: Option<AttrValue>,
}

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

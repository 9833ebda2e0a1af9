//! Renders the comparison.

use partitura_scene::queue::figures::{QueueFigure, QueueFigureRow};
use yew::{Html, html};

pub(super) fn figures(rows: &[QueueFigureRow]) -> Html {
    let columns = QueueFigureRow::columns();
    html! {
        <section class="q-band q-compare" role="group" aria-label="Comparison" data-testid="queue-figures">
            <header><h3>{ "This run in figures" }</h3></header>
            <table class="figures">
                <thead>
                    <tr><td></td>{ for columns.iter().map(|name| html! { <th scope="col">{ *name }</th> }) }</tr>
                </thead>
                <tbody>
                    { for rows.iter().map(|row| html! {
                        <tr data-testid={format!("figure-{}", row.id)}>
                            <th scope="row">{ row.name }<small>{ row.why }</small></th>
                            { for row.figures.iter().zip(columns).map(|(one, name)| figure(one.as_ref(), name)) }
                        </tr>
                    }) }
                </tbody>
            </table>
        </section>
    }
}

fn figure(figure: Option<&QueueFigure>, column: &'static str) -> Html {
    match figure {
        None => html! { <td data-column={column}><span class="q-none">{ "not in this run" }</span></td> },
        Some(figure) => html! {
            <td data-column={column} class={if figure.warns { "warns" } else { "" }}>
                <b>{ &figure.text }</b>
                <small>{ &figure.note }</small>
            </td>
        },
    }
}

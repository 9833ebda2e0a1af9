//! Renders shapes as SVG elements of the page.

use crate::components::svg::px;
use partitura_draw::{Ink, Outline, Paint, Shape};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ShapesProps {
    pub shapes: Rc<[Shape]>,
    /// The `data-layer` attribute of the group, for tests and styles.
    pub name: AttrValue,
    /// How far the shapes have scrolled in all, in pixels. They glide by each change of it.
    #[prop_or_default]
    pub scrolled: Option<f64>,
}

#[partitura_component::component]
pub fn Shapes(props: &ShapesProps) -> Html {
    let shapes = props.shapes.iter().map(shape);
    let Some(scrolled) = props.scrolled else {
        return html! { <g data-layer={props.name.clone()}>{ for shapes }</g> };
    };

    // The two moves cancel out. The outer one jumps back to where the shapes were, and the inner one has a transition.
    let back = format!("translate({})", px(-scrolled));
    let onward = format!("transform:translateX({}px)", px(scrolled));
    html! {
        <g data-layer={props.name.clone()} transform={back}><g class="scrolls" style={onward}>{ for shapes }</g></g>
    }
}

fn colour(ink: Ink) -> AttrValue {
    format!("var({})", ink.token()).into()
}

fn shape(shape: &Shape) -> Html {
    match shape {
        Shape::Painted(outline, paint) => outlined_shape(outline, paint),
        Shape::Text(label) => {
            html! {
                <text
                    class={classes!(label.strong.then_some("heavy"), label.mono.then_some("mono"))}
                    x={px(label.at.x)}
                    y={px(label.at.y)}
                    font-size={px(label.size)}
                    text-anchor={label.align.anchor()}
                    fill={colour(label.ink)}
                >
                    { &label.text }
                </text>
            }
        }
        Shape::Letters { letters, y, size, ink } => {
            let positions: Vec<AttrValue> = letters.iter().map(|(_, x)| px(*x)).collect();
            let positions: Vec<&str> = positions.iter().map(AttrValue::as_str).collect();
            let x = positions.join(" ");
            let y = px(*y);
            let fill = colour(*ink);
            html! {
                <text class="heavy" {x} {y} font-size={px(*size)} text-anchor="middle" {fill}>
                    { letters.iter().map(|(letter, _)| letter).collect::<String>() }
                </text>
            }
        }
    }
}

fn outlined_shape(outline: &Outline, paint: &Paint) -> Html {
    let fill = paint.fill.map_or(AttrValue::Static("none"), colour);
    let (stroke, edge) = paint.stroke.map(|(ink, width)| (colour(ink), px(width))).unzip();
    let dashes = paint.dash_array();
    // Unlike `opacity`, these do not make the browser composite each shape by itself, which is slow.
    let fill_opacity = paint.fill.and_then(|_| paint.opacity_text());
    let stroke_opacity = paint.stroke.and_then(|_| paint.opacity_text());
    let ends = paint.is_flat.then_some("butt");
    match outline {
        Outline::Rect(rect, corner) => {
            let [x, y, width, height, rx] = [rect.x, rect.y, rect.w, rect.h, *corner].map(px);
            html! {
                <rect
                    {x} {y} {width} {height} {rx}
                    {fill} {stroke} stroke-width={edge} stroke-dasharray={dashes}
                    fill-opacity={fill_opacity} stroke-opacity={stroke_opacity}
                />
            }
        }
        Outline::Circle(centre, radius) => {
            let [cx, cy, r] = [centre.x, centre.y, *radius].map(px);
            html! {
                <circle
                    {cx} {cy} {r}
                    {fill} {stroke} stroke-width={edge} stroke-dasharray={dashes}
                    fill-opacity={fill_opacity} stroke-opacity={stroke_opacity}
                />
            }
        }
        Outline::Path(d) => {
            html! {
                <path
                    d={d.to_svg()}
                    {fill} {stroke} stroke-width={edge} stroke-dasharray={dashes} stroke-linecap={ends}
                    fill-opacity={fill_opacity} stroke-opacity={stroke_opacity}
                />
            }
        }
    }
}

//! A picture as SVG, and above it the canvas of its records in flight.

use super::animator::Animator;
use crate::components::shapes::Shapes;
use crate::components::svg::px;
use partitura_draw::{Layer, Shape};
use partitura_scene::views::flow::Animated;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub struct TravellersProps<S> {
    /// What the animator has just laid out.
    pub scene: Rc<S>,
    pub layers: Vec<Layer>,
    /// The labels of the open step.
    pub labels: Vec<Shape>,
    pub animator: Rc<RefCell<Animator<S>>>,
    /// Lays the picture out again.
    pub redraw: Callback<()>,
}

impl<S> PartialEq for TravellersProps<S> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.scene, &other.scene)
    }
}

#[component]
pub fn Travellers<S: Animated + 'static>(props: &TravellersProps<S>) -> Html {
    let (scene, animator, canvas) = (&props.scene, props.animator.clone(), use_node_ref());
    let draw = |in_flight: bool| scene.draw_travellers(|tile| animator.borrow().is_in_flight(tile) == in_flight);
    let ([records, names], [flying, flying_names]) = (draw(false), draw(true));
    {
        let (canvas, redraw) = (canvas.clone(), props.redraw.clone());
        use_effect(move || {
            if let Some(canvas) = canvas.cast() {
                Animator::show(&animator, &canvas, redraw);
            }
        });
    }
    let (width, height) = scene.size();
    let labels: Rc<[Shape]> = props.labels.iter().chain(&*names).cloned().collect();
    let view_box = format!("0 0 {width} {height}");
    html! {
        <>
            <svg class="flow-picture" width={px(width)} height={px(height)} viewBox={view_box} aria-hidden="true">
                <g>
                    { for props.layers.iter().map(|layer| html! {
                        <Shapes key={&*layer.id} name={layer.id.clone()} shapes={layer.shapes.clone()} />
                    }) }
                </g>
                <Shapes name="travellers" shapes={records} />
                <g class="in-flight"><Shapes name="in-flight" shapes={flying} /></g>
                <g data-lesson-label="" data-testid="tags">
                    <Shapes name="labels" shapes={labels} />
                    <g class="in-flight"><Shapes name="names" shapes={flying_names} /></g>
                </g>
            </svg>
            <canvas ref={canvas} class="flights" aria-hidden="true" data-screen-only="" data-testid="flights" />
        </>
    }
}

//! Makes Yew's nodes from the templates and values of `html!`. `markup/src/lib.rs` describes the templates.
//!
//! The common methods are never inlined, because each view would get its own copy of them.

use partitura_engine::base::ShortMap;
use std::cell::RefCell;
use std::rc::Rc;
use std::vec::Drain;
use yew::html::{IntoEventCallback, IntoPropValue};
use yew::virtual_dom::{AttributeOrProperty, Attributes, Key, Listener, VList, VTag, VText};
use yew::{AttrValue, Callback, Classes, Html, NodeRef};

/// The values for one template, in its order.
pub struct Markup(Vec<Value>);

enum Value {
    Text(Option<AttrValue>),
    Key(Key),
    Ref(NodeRef),
    Checked(bool),
    Listener(Option<Rc<dyn Listener>>),
    Child(Html),
    Children(Vec<Html>),
}

impl Markup {
    #[inline(never)]
    pub fn new() -> Self {
        Self(Vec::new())
    }

    #[inline(never)]
    fn with(&mut self, value: Value) -> &mut Self {
        self.0.push(value);
        self
    }

    #[inline(never)]
    pub fn attribute(&mut self, text: impl IntoPropValue<Option<AttrValue>>) -> &mut Self {
        self.with(Value::Text(text.into_prop_value()))
    }

    #[inline(never)]
    pub fn class(&mut self, classes: impl Into<Classes>) -> &mut Self {
        self.attribute(classes.into())
    }

    pub fn flag(&mut self, name: &'static str, is_set: bool) -> &mut Self {
        self.attribute(is_set.then_some(name))
    }

    pub fn key(&mut self, key: impl Into<Key>) -> &mut Self {
        self.with(Value::Key(key.into()))
    }

    pub fn node_ref(&mut self, node: impl IntoPropValue<NodeRef>) -> &mut Self {
        self.with(Value::Ref(node.into_prop_value()))
    }

    pub fn checked(&mut self, is_checked: bool) -> &mut Self {
        self.with(Value::Checked(is_checked))
    }

    #[inline(never)]
    pub fn listener<E, L: Listener + 'static>(
        &mut self,
        kind: fn(Callback<E>) -> L,
        on: impl IntoEventCallback<E>,
    ) -> &mut Self {
        self.with(Value::Listener(
            on.into_event_callback().map(|on| Rc::new(kind(on)) as _),
        ))
    }

    #[inline(never)]
    pub fn child(&mut self, child: impl IntoPropValue<Html>) -> &mut Self {
        self.with(Value::Child(child.into_prop_value()))
    }

    #[inline(never)]
    pub fn maybe(&mut self, child: Option<Html>) -> &mut Self {
        self.child(child.unwrap_or_default())
    }

    #[inline(never)]
    pub fn children(&mut self, children: impl IntoIterator<Item = Html>) -> &mut Self {
        let mut children = children.into_iter();
        self.list(&mut || children.next())
    }

    #[inline(never)]
    fn list(&mut self, next: &mut dyn FnMut() -> Option<Html>) -> &mut Self {
        self.with(Value::Children(std::iter::from_fn(next).collect()))
    }

    /// Puts the values into the template.
    #[inline(never)]
    pub fn fill(&mut self, template: &'static str) -> Html {
        Element::of(template).content(&mut self.0.drain(..))
    }
}

/// An element of a template, or a fragment if it has no tag.
#[derive(Default)]
struct Element {
    tag: &'static str,
    /// The names of the attributes.
    names: Vec<&'static str>,
    properties: Vec<Property>,
    children: Vec<Child>,
}

enum Property {
    Fixed(&'static str),
    Attribute,
    /// No attribute. The value says what it is.
    Other,
}

enum Child {
    Element(Element),
    Text(&'static str),
    Value,
    List,
}

impl Element {
    /// Reads a template at its first use. It is kept for good, because Yew wants static names for attributes.
    fn of(template: &'static str) -> &'static Self {
        thread_local! {
            static KNOWN: RefCell<ShortMap<(*const u8, usize), &'static Element>> = RefCell::default();
        }
        let place = (template.as_ptr(), template.len());
        KNOWN.with_borrow_mut(|known| {
            known.get(&place).copied().unwrap_or_else(|| {
                let root = &*Box::leak(Box::new(Self::read("", &mut template.split_terminator('\0'))));
                known.insert(place, root);
                root
            })
        })
    }

    fn read(tag: &'static str, words: &mut impl Iterator<Item = &'static str>) -> Self {
        let mut element = Self { tag, ..Self::default() };
        while let Some(word) = words.next() {
            match word.split_at(1) {
                ("<", tag) => element.children.push(Child::Element(Self::read(tag, words))),
                ("'", text) => element.children.push(Child::Text(text)),
                ("_", _) => element.children.push(Child::Value),
                ("*", _) => element.children.push(Child::List),
                ("!", _) => element.properties.push(Property::Other),
                ("?", name) => {
                    element.names.push(name);
                    element.properties.push(Property::Attribute);
                }
                ("=", attribute) => {
                    let (name, text) = attribute.split_once('=').unwrap_or_default();
                    element.names.push(name);
                    element.properties.push(Property::Fixed(text));
                }
                _ => break,
            }
        }
        element
    }

    fn node(&'static self, values: &mut Drain<Value>) -> Html {
        if self.tag.is_empty() {
            return self.list(values);
        }
        let mut tag = VTag::new(self.tag);
        let (mut attributes, mut listeners) = (Vec::with_capacity(self.names.len()), Vec::new());
        for property in &self.properties {
            let value = match property {
                Property::Fixed(text) => Some(Value::Text(Some(AttrValue::Static(text)))),
                _ => values.next(),
            };
            match value {
                Some(Value::Text(text)) if matches!(property, Property::Other) => tag.set_value(text),
                Some(Value::Text(text)) => attributes.push(text.map(AttributeOrProperty::Attribute)),
                Some(Value::Key(key)) => tag.key = Some(key),
                Some(Value::Ref(node)) => tag.node_ref = node,
                Some(Value::Checked(is_checked)) => tag.set_checked(is_checked),
                Some(Value::Listener(listener)) => listeners.push(listener),
                _ => unreachable!("html! gives a value for each property"),
            }
        }
        tag.attributes = Attributes::Dynamic {
            keys: &self.names,
            values: attributes.into(),
        };
        if !listeners.is_empty() {
            tag.set_listeners(listeners.into());
        }
        if let Some(children) = tag.children_mut().filter(|_| !self.children.is_empty()) {
            *children = self.content(values);
        }
        tag.into()
    }

    fn content(&'static self, values: &mut Drain<Value>) -> Html {
        match &self.children[..] {
            [only] if !matches!(only, Child::List) => only.node(values),
            _ => self.list(values),
        }
    }

    fn list(&'static self, values: &mut Drain<Value>) -> Html {
        let mut nodes = Vec::with_capacity(self.children.len());
        for child in &self.children {
            if !matches!(child, Child::List) {
                nodes.push(child.node(values));
            } else if let Some(Value::Children(more)) = values.next() {
                nodes.extend(more);
            }
        }
        VList::with_children(nodes, None).into()
    }
}

impl Child {
    fn node(&'static self, values: &mut Drain<Value>) -> Html {
        match self {
            Child::Element(element) => element.node(values),
            Child::Text(text) => VText::new(*text).into(),
            Child::Value | Child::List => match values.next() {
                Some(Value::Child(node)) => node,
                _ => unreachable!("html! gives a value for each child"),
            },
        }
    }
}

//! Measures the speed and the memory of a million records on their way from producers to consumers. Run with `cargo
//! bench`.

mod million;

use divan::{AllocProfiler, Bencher, counter::ItemsCount};

#[global_allocator]
static ALLOCATOR: AllocProfiler = AllocProfiler::system();

fn main() {
    divan::main();
}

/// Measures the records per second. `max alloc` divided by a million is the memory per record with three replicas,
/// including everything else.
#[divan::bench(sample_count = 10, sample_size = 1)]
fn a_million_records(bencher: Bencher) {
    bencher
        .counter(ItemsCount::new(million::RECORDS))
        .bench_local(million::run);
}

/// Measures the cost of a keyframe for the rewind: a clone of the world after a million records.
#[divan::bench(sample_count = 20, sample_size = 1)]
fn a_clone_of_the_world(bencher: Bencher) {
    let world = million::run();
    bencher.bench_local(|| world.clone());
}

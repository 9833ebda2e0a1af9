//! Which group the picture shows as the reader of a record. A fetch names only a `client.id`.

use crate::client::{Cluster, record, topic};
use crate::samples::{ASSIGNMENT, SUBSCRIPTION, with};
use kafka_protocol::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use kafka_protocol::messages::{self as m, JoinGroupResponse};
use kafka_protocol::protocol::StrBytes;
use partitura_engine::command::Region;
use partitura_run::derived::projections::Projections;
use partitura_run::derived::projections::system::Party;

/// A cluster with five records, and what the picture knows of it.
struct Watched {
    cluster: Cluster,
    projections: Projections,
}

/// The only member of a group. All have one `client.id`.
struct Member {
    group: StrBytes,
    coordinator: u8,
    joined: JoinGroupResponse,
}

fn join_request(group: &StrBytes) -> m::JoinGroupRequest {
    let range = with!(m::join_group_request::JoinGroupRequestProtocol {
        name: "range",
        metadata: SUBSCRIPTION
    });
    with!(m::JoinGroupRequest {
        group_id: group.clone(),
        session_timeout_ms: 45_000,
        rebalance_timeout_ms: 45_000,
        protocol_type: "consumer",
        protocols: [range]
    })
}

impl Watched {
    fn new() -> Self {
        let mut cluster = Cluster::new(&[]);
        cluster.write(1, -1, &vec![record(b"k", "v", 0); 5]).unwrap();
        let projections = Projections::default();
        Self { cluster, projections }
    }

    fn join(&mut self, group: &'static str) -> Member {
        let group = StrBytes::from(group);
        let coordinator = self.cluster.coordinator(0, &group);
        let joined = self.cluster.call(coordinator, &join_request(&group), 2).unwrap();
        let own = with!(m::sync_group_request::SyncGroupRequestAssignment {
            member_id: joined.member_id.clone(),
            assignment: ASSIGNMENT
        });
        let sync = with!(m::SyncGroupRequest {
            group_id: group.clone(),
            member_id: joined.member_id.clone(),
            generation_id: joined.generation_id,
            assignments: [own]
        });
        assert_eq!(self.cluster.call(coordinator, &sync, 2).unwrap().error_code, 0);
        Member {
            group,
            coordinator,
            joined,
        }
    }

    fn commit(&mut self, member: &Member, offset: i64) {
        let partition = OffsetCommitRequestPartition::default().with_committed_offset(offset);
        let commit = with!(m::OffsetCommitRequest {
            group_id: member.group.clone(),
            member_id: member.joined.member_id.clone(),
            generation_id_or_member_epoch: member.joined.generation_id,
            topics: [with!(OffsetCommitRequestTopic {
                name: topic(),
                partitions: [partition]
            })]
        });
        let response = self.cluster.call(member.coordinator, &commit, 7).unwrap();
        assert_eq!(response.topics[0].partitions[0].error_code, 0);
    }

    /// The offset up to which the map has sent records to that member.
    fn reached(&mut self, member: &Member) -> u64 {
        let world = self.cluster.gateway.world();
        self.projections.absorb(world.first(), false, &[], &[]);
        let members = world.real_members();
        let own = members.iter().find(|own| **own.at_coordinator.id() == *member.group);
        let own = own.unwrap();
        let traffic = self.projections.system.of(Region::East);
        let partition = own.partitions.iter().next().unwrap();
        let passage = traffic.flow(Party::Group(own.group), *partition);
        passage.map_or(0, |flow| flow.reached().0)
    }
}

#[test]
fn the_only_group_of_a_client_id_gets_what_it_fetches() {
    let mut watched = Watched::new();
    let billing = watched.join("billing");
    assert_eq!(watched.reached(&billing), 0);
    watched.cluster.read(1);
    assert_eq!(watched.reached(&billing), 5);
}

#[test]
fn two_groups_of_a_client_id_get_what_they_commit() {
    let mut watched = Watched::new();
    let billing = watched.join("billing");
    let audit = watched.join("audit");
    watched.cluster.read(1);
    assert_eq!((watched.reached(&billing), watched.reached(&audit)), (0, 0));
    for (member, offset) in [(&billing, 1), (&audit, 1), (&billing, 4)] {
        watched.commit(member, offset);
    }
    assert_eq!((watched.reached(&billing), watched.reached(&audit)), (4, 0));
    watched.commit(&audit, 2);
    assert_eq!((watched.reached(&billing), watched.reached(&audit)), (4, 2));
}

#[test]
fn a_group_that_prepares_a_rebalance_shows_its_old_assignment() {
    let mut watched = Watched::new();
    let owner = watched.join("billing");
    let cluster = &mut watched.cluster;
    // The second member gets no response while the owner has not joined again.
    assert!(
        cluster
            .call(owner.coordinator, &join_request(&owner.group), 2)
            .is_none()
    );
    let describe = with!(m::DescribeGroupsRequest {
        groups: [m::GroupId(owner.group)]
    });
    let group = cluster.call(owner.coordinator, &describe, 5).unwrap().groups.remove(0);
    assert_eq!((&*group.group_state, &*group.protocol_data), ("PreparingRebalance", ""));
    for member in group.members {
        let is_owner = member.member_id == owner.joined.member_id;
        assert_eq!(member.member_assignment, if is_owner { ASSIGNMENT } else { &[] });
        assert!(member.member_metadata.is_empty());
    }
}

//! Which members of etcd a call of etcdctl reaches, and what they answer.

use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::network::LOOPBACK;
use crate::runtime::{FailureDomains, Host, Place, node_address};
use crate::seeds::hash;
use serde_json::json;
use tsunagu_model::names::NodeId;
use tsunagu_model::quorum::{self, MemberId};
use tsunagu_printer::yaml::timestamp;

/// The error of a request that has timed out.
pub(super) const DEADLINE: &str = "context deadline exceeded";

const CLIENT_PORT: &str = "2379";
const PEER_PORT: &str = "2380";

/// The connection to etcd that one etcdctl command uses.
pub(super) struct EtcdClient<'a> {
    host: &'a Host<'a>,
    domains: &'a FailureDomains,
    etcd: &'a quorum::World,
    /// The endpoints to contact, each as `[SCHEME://]HOST:PORT`. There is at least one.
    pub(super) endpoints: Vec<String>,
}

/// An entry in the list of members.
pub(super) struct ListedMember<'a> {
    pub(super) id: u64,
    pub(super) name: &'a str,
    pub(super) node: NodeId,
}

/// What a member says about itself.
pub(super) struct MemberStatus {
    pub(super) id: u64,
    pub(super) term: u64,
    /// Its last revision, which also stands for the index of its log.
    pub(super) revision: u64,
    /// The ID of its leader, if it has one.
    pub(super) leader: Option<u64>,
}

pub(super) fn client_url(node: NodeId) -> String {
    format!("https://{}:{CLIENT_PORT}", node_address(node))
}

pub(super) fn peer_url(node: NodeId) -> String {
    format!("https://{}:{PEER_PORT}", node_address(node))
}

impl<'a> EtcdClient<'a> {
    /// Creates a client. `endpoints` is a comma-separated list.
    pub(super) fn new(host: &'a Host<'a>, etcd: &'a quorum::World, endpoints: &str) -> Self {
        EtcdClient {
            host,
            domains: &host.runtime.domains,
            etcd,
            endpoints: endpoints.split(',').map(String::from).collect(),
        }
    }

    /// Returns all members, sorted by ID.
    pub(super) fn members(&self) -> Vec<ListedMember<'a>> {
        let members = self.domains.members();
        let mut listed: Vec<ListedMember<'a>> = members
            .map(|(member, node, machine)| ListedMember {
                id: self.id(member),
                name: &machine.name,
                node,
            })
            .collect();
        listed.sort_unstable_by_key(|member| member.id);
        listed
    }

    /// Returns the status of the member at an endpoint, or `None` if the request times out.
    pub(super) fn status(&self, endpoint: &str) -> Option<MemberStatus> {
        let member = self.dial(endpoint)?;
        let leader = self.etcd.leader();
        Some(MemberStatus {
            id: self.id(member),
            term: self.etcd.term_of(member).into(),
            revision: self.domains.revision(member, self.host.store.version),
            leader: match leader {
                Some(leader) if self.domains.is_serving(member) => Some(self.id(leader)),
                _ => None,
            },
        })
    }

    /// Returns whether the member at an endpoint answers, and can commit a proposal.
    pub(super) fn is_healthy(&self, endpoint: &str) -> bool {
        self.dial(endpoint)
            .is_some_and(|member| self.domains.is_serving(member))
    }

    /// Returns the status of the first healthy endpoint, which takes the requests that need a
    /// leader.
    pub(super) fn serving_member(&self) -> Option<MemberStatus> {
        let mut endpoints = self.endpoints.iter();
        self.status(endpoints.find(|endpoint| self.is_healthy(endpoint))?)
    }

    /// Returns the line that the client logs when a request times out.
    pub(super) fn warning(&self, endpoint: &str) -> String {
        let time = timestamp(self.host.world.now()).replace('Z', ".000Z");
        let target = format!("etcd-endpoints://0xc000312a80/{}", authority(endpoint));
        format!(
            concat!(
                r#"{{"level":"warn","ts":"{time}","logger":"etcd-client","#,
                r#""caller":"v3/retry_interceptor.go:62","#,
                r#""msg":"retrying of unary invoker failed","target":{target},"attempt":0,"#,
                r#""error":"rpc error: code = DeadlineExceeded desc = {error}"}}"#,
                "\n",
            ),
            time = time,
            target = json!(target),
            error = DEADLINE,
        )
    }

    /// Returns the member that answers at an endpoint.
    fn dial(&self, endpoint: &str) -> Option<MemberId> {
        let (name, port) = authority(endpoint).split_once(':')?;
        let local_node = self.local_node();
        let (member, node, _) = self
            .domains
            .members()
            .find(|(_, node, machine)| match name {
                LOOPBACK | "localhost" => local_node == Some(*node),
                _ => name == node_address(*node) || name == machine.name,
            })?;
        (port == CLIENT_PORT && self.host.reaches(node)).then_some(member)
    }

    /// Returns the node to which `localhost` leads. A pod needs `hostNetwork` for that.
    fn local_node(&self) -> Option<NodeId> {
        match self.host.place {
            Place::Node(node) => Some(node),
            place if self.host.own_pod()?.spec().uses_host_network() => place.node(self.host.world),
            _ => None,
        }
    }

    /// Returns the number by which etcd knows a member.
    fn id(&self, member: MemberId) -> u64 {
        let name = &self.etcd.placement().members()[member.index()].name;
        hash(&format!("{name} etcd"))
    }
}

/// Returns an endpoint without its scheme.
fn authority(endpoint: &str) -> &str {
    endpoint.rsplit('/').next().unwrap_or_default()
}
